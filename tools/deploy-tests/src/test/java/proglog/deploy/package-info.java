/// The image and the chart, run: alone, by Compose, and by Kubernetes. The files of `./proglog
/// dist`, used on a fresh system.
///
/// Start with `ImageTest`, then `KubernetesTest`.
@NullMarked
package proglog.deploy;

import org.jspecify.annotations.NullMarked;
