package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/// Validation of the options of `./proglog torture`.
final class MainTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --nodes 4         | --nodes is 4, must be 3 or 5
                    --faults 0        | --faults is 0, must be 1 or more
                    --minutes 0       | --minutes is 0, must be 1 or more
                    --pause -1        | the pause is -1 ms, must be 0 or more
                    --engine paxos    | --engine is paxos, must be jraft, atomix or course
                    --retain -1       | --retain is -1, must be 0 or more
                    --kinds flood     | --kinds has flood, must be some of kill-leader, kill-follower
                    --kinds stalled-client      | has stalled-client, which needs --logs 1 or more
                    --logs 1 --kinds empty-node | has empty-node, which needs --nodes 5
                    --partitions 100            | need --logs 1 or more
                    --transactions              | --transactions needs --logs 1 or more
                    --logs 1 --partitions 0     | --partitions is 0, must be from 1 to 10000
                    --idle-partitions 1000      | --idle-partitions and --probe-within need --logs 1
                    --idle-partitions -1        | --idle-partitions is -1, must be from 0 to 10000
                    --busy-cores 17             | --busy-cores is 17, must be from 0 to 16
                    --logs 1 --probe-within 0   | --probe-within is 0, must be 1 or more
                    --logs 1 --ready-within 0   | --ready-within is 0, must be 1 or more
                    --checkout none   | none is no checkout that is built
                    --baseline none   | --baseline needs --logs 1 or more
                    --fautls 3        | Unknown options: '--fautls', '3'
                    """)
    void rejectsInvalidOptions(String options, String reason) {
        StringWriter logFile = new StringWriter();
        CommandLine command = Main.commandLine();
        command.setErr(new PrintWriter(logFile, true));

        assertThat(command.execute(options.split(" "))).isEqualTo(2);
        assertThat(logFile.toString()).contains(reason);
    }

    @Test
    void takesNoDirectoryWithOtherFiles(@TempDir Path directory) throws IOException {
        Files.createFile(directory.resolve("notes"));

        rejectsInvalidOptions("--keep " + directory, "has other files");
    }
}
