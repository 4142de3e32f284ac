package proglog.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The resident memory of processes, without mapped files. Needs Linux.
public final class ResidentMemory {

    private ResidentMemory() {}

    /// The total of these processes.
    public static double mebibytes(List<Long> processes) throws IOException {
        double kibibytes = 1; // a ratio needs more than 0, also where there is no /proc
        for (long process : processes) {
            Path status = Path.of("/proc", String.valueOf(process), "status");
            for (String line :
                    Files.exists(status) ? Files.readAllLines(status) : List.<String>of()) {
                kibibytes +=
                        line.startsWith("RssAnon:")
                                ? Long.parseLong(line.replaceAll("\\D", ""))
                                : 0;
            }
        }
        return kibibytes / 1024;
    }
}
