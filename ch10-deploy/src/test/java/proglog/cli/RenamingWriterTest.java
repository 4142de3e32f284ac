package proglog.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

final class RenamingWriterTest {

    @Test
    void anInstalledProgramCallsItselfByItsName() {
        StringWriter said = new StringWriter();
        RenamingWriter.to(new PrintWriter(said), "proglog").write("run ./proglog up!", 4, 12);

        assertThat(said).hasToString("proglog up");
    }

    @Test
    void aUsersPathKeepsItsName() {
        StringWriter said = new StringWriter();
        RenamingWriter.to(new PrintWriter(said), "proglog")
                .write("./proglog up --certs ../proglog-certs");

        assertThat(said).hasToString("proglog up --certs ../proglog-certs");
    }
}
