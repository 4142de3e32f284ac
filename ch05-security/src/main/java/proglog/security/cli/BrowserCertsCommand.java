package proglog.security.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;
import proglog.Bytes;
import proglog.security.CertificateDiagnosis;
import proglog.security.FileContents;
import proglog.security.Identity;
import proglog.security.TlsFiles;
import proglog.security.TlsMaterial;
import proglog.storage.AtomicFile;

/// `proglog certs browser`: makes the file by which a browser shows a client's certificate.
@Command(
        name = "browser",
        description = {
            "Puts a client's certificate and key into a file that browsers import (PKCS#12), and"
                    + " the password that the browser asks for into another. With them, a browser"
                    + " can use the nodes' consoles from another machine. Delete both files"
                    + " afterwards."
        },
        footer = "  ./proglog certs browser root")
final class BrowserCertsCommand extends CertsSubcommand {

    // macOS, Android and older versions of Windows import no stronger encryption. So the strength
    // is
    // that of the password, which has a hundred random bits.
    private static final String FORMAT = "PKCS12-3DES-3DES";

    private static final String LETTERS = "abcdefghijkmnpqrstuvwxyz23456789"; // none look alike
    private static final int LENGTH = 20;

    private final RandomGenerator random = new SecureRandom();

    @Parameters(paramLabel = "<client>", description = "The name of the client, such as root.")
    private String name = "";

    BrowserCertsCommand(CertsCommand certs) {
        super(certs);
    }

    @Override
    int run() throws IOException {
        TlsFiles files = TlsFiles.in(directory(), requireName(name));
        TlsMaterial client = TlsMaterial.parse(files, FileContents.read(files.all()));
        String password = newPassword();
        print(
                new CertificateFiles(directory())
                        .add(
                                name + ".p12",
                                "the client %s, for a browser".formatted(name),
                                AtomicFile.SECRET,
                                encode(client, password))
                        .add(
                                name + ".p12.password",
                                "its password",
                                AtomicFile.SECRET,
                                Bytes.utf8(password + "\n"))
                        .write());
        return ExitCode.OK;
    }

    private String newPassword() {
        return random.ints(LENGTH, 0, LETTERS.length())
                .mapToObj(index -> String.valueOf(LETTERS.charAt(index)))
                .collect(Collectors.joining());
    }

    // With the CA, which the browser can then be told to trust.
    private Bytes encode(TlsMaterial client, String password) throws IOException {
        Identity identity = client.identity().orElseThrow();
        List<Certificate> chain = new ArrayList<>(identity.chain());
        client.authorities().stream()
                .filter(one -> CertificateDiagnosis.isSignedBy(one, identity.chain().getLast()))
                .forEach(chain::add);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            KeyStore store = KeyStore.getInstance(FORMAT, new BouncyCastleProvider());
            store.load(null, null);
            store.setKeyEntry(
                    "proglog " + name,
                    identity.key(),
                    new char[0],
                    chain.toArray(Certificate[]::new));
            store.store(bytes, password.toCharArray());
        } catch (GeneralSecurityException failure) {
            throw new IOException(
                    "%s cannot be encoded: %s".formatted(name, failure.getMessage()), failure);
        }
        return Bytes.wrap(bytes.toByteArray());
    }
}
