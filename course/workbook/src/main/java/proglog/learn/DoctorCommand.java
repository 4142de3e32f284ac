package proglog.learn;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import proglog.launcher.Machine;
import proglog.launcher.Prerequisites;

/// `./learn doctor`: what this machine needs, and how to get what is missing. It builds what the
/// first check needs.
record DoctorCommand(Course course, PrintStream out) {

    int run() {
        boolean isFit = true;
        for (Prerequisites.Finding finding :
                new Prerequisites(Machine.here(), course.root()).findings()) {
            isFit &= say(finding.isMet(), finding.text(), finding.text());
        }
        ports();
        docker();
        if (isFit) {
            CourseLibrary.build(course.root(), out);
            out.println("  ok   Maven has built the course here");
        }
        out.println(isFit ? "ready: ./learn new" : "not ready yet");
        return isFit ? 0 : 1;
    }

    private void ports() {
        String said = System.getenv().getOrDefault("PROGLOG_PORT", "");
        if (!said.isEmpty()
                && (!said.matches("[1-9]\\d{0,4}") || Integer.parseInt(said) > 65_512)) {
            say(false, "", "PROGLOG_PORT is '%s', but must be from 1 to 65512".formatted(said));
            return;
        }
        int first = said.isEmpty() ? 8400 : Integer.parseInt(said);
        List<Integer> taken =
                IntStream.range(0, 3)
                        .flatMap(
                                node -> IntStream.range(0, 4).map(port -> first + 10 * node + port))
                        .filter(port -> !isFree(port))
                        .boxed()
                        .toList();
        say(
                taken.isEmpty(),
                "the ports of a cluster of three are free (%s to %s)".formatted(first, first + 23),
                "taken: %s; stop the cluster that uses these ports, or choose other ports with PROGLOG_PORT"
                        .formatted(taken));
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException _) {
            return false;
        }
    }

    private void docker() {
        say(isDockerThere(), "Docker is running", "no Docker: only the end of chapter 10 needs it");
    }

    private static boolean isDockerThere() {
        try {
            Process docker =
                    new ProcessBuilder("docker", "version")
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start();
            boolean isDone = docker.waitFor(5, TimeUnit.SECONDS);
            docker.destroyForcibly();
            return isDone && docker.exitValue() == 0;
        } catch (IOException _) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean say(boolean isThere, String there, String missing) {
        out.printf("  %-4s %s%n", isThere ? "ok" : "--", isThere ? there : missing);
        return isThere;
    }
}
