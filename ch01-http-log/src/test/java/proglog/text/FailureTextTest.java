package proglog.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.NotLinkException;
import org.junit.jupiter.api.Test;

final class FailureTextTest {

    @Test
    void saysWhatIsWrongWithAFile() {
        assertThat(FailureText.of(new NoSuchFileException("a"))).isEqualTo("no file a");
        assertThat(FailureText.of(new AccessDeniedException("a")))
                .isEqualTo("a: permission denied");
        assertThat(FailureText.of(new FileSystemException("a", null, "Read-only file system")))
                .isEqualTo("a: Read-only file system");
        assertThat(FailureText.of(new FileAlreadyExistsException("a")))
                .isEqualTo("a: it exists already");
        assertThat(FailureText.of(new NotDirectoryException("a")))
                .isEqualTo("a is not a directory");
        assertThat(FailureText.of(new DirectoryNotEmptyException("a"))).isEqualTo("a is not empty");
        assertThat(FailureText.of(new NotLinkException("a"))).isEqualTo("a: NotLinkException");
    }

    @Test
    void hasWordsForAnExceptionWithoutAMessage() {
        assertThat(FailureText.of(new EOFException())).isEqualTo("the input ends too soon");
        assertThat(FailureText.of(new IOException(" "))).isEqualTo("unexpected IOException");
        assertThat(FailureText.of(new IOException(null, new IOException("disk full"))))
                .isEqualTo("disk full");
    }

    @Test
    void skipsAnExceptionThatOnlyWrapsItsCause() {
        IOException cause = new NoSuchFileException("a");

        assertThat(FailureText.of(new UncheckedIOException(cause))).isEqualTo("no file a");
        assertThat(FailureText.of(new UncheckedIOException("no key", cause))).isEqualTo("no key");
    }

    @Test
    void saysOnceWhyAPortCannotBeBound() {
        BindException cause = new BindException("in use");

        assertThat(FailureText.of(new IOException("cannot bind", cause)))
                .isEqualTo("cannot bind: in use");
        assertThat(FailureText.of(new IOException("port 80 is in use", cause)))
                .isEqualTo("port 80 is in use");
    }
}
