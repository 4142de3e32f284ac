package proglog.deploy;

import com.github.dockerjava.api.model.Bind;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The configuration of a container with no more rights than the image needs.
///
/// @param name its name, here and in its network
/// @param arguments arguments of the image's program
/// @param mounts mounted directories and volumes
/// @param health interval of the image's health check
record ContainerPlan(
        String name,
        String image,
        List<String> arguments,
        Map<String, String> environment,
        List<Bind> mounts,
        Duration health) {}
