package proglog.exam;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import proglog.course.Client;
import proglog.course.ClientConfig;
import proglog.course.node.NodeProgram;

/// A node's program that takes the exam. Immutable.
///
/// @param name of its line in the scorecard
/// @param usesTls whether its clients need a certificate
record Entrant(String name, NodeProgram program, boolean usesTls) {

    private static final String CLIENT = "mylog.client.ClusterClient";

    Entrant withSnapshotsEvery(long bytes) {
        return new Entrant(name, program.withSnapshotsEvery(bytes), usesTls);
    }

    Entrant withFlagsOf(Path file) {
        return new Entrant(name, program.withFlagsOf(file), usesTls);
    }

    /// Loads the program's client of chapter 9 into this process.
    Function<ClientConfig, Client> clients() throws IOException {
        List<URL> places = new ArrayList<>();
        for (Path place : program.classPath()) {
            places.add(place.toUri().toURL());
        }
        var loader = new URLClassLoader(places.toArray(URL[]::new), Client.class.getClassLoader());
        try {
            var constructor =
                    loader.loadClass(CLIENT)
                            .asSubclass(Client.class)
                            .getConstructor(ClientConfig.class);
            return config -> construct(constructor, config);
        } catch (ReflectiveOperationException e) {
            throw new IOException(
                    CLIENT + " must be public, with the public constructor of its starter", e);
        }
    }

    private static Client construct(Constructor<? extends Client> client, ClientConfig config) {
        try {
            return client.newInstance(config);
        } catch (ReflectiveOperationException e) {
            Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
            throw new IllegalStateException("new ClusterClient throws " + cause, e);
        }
    }
}
