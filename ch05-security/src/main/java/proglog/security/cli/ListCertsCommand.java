package proglog.security.cli;

import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import proglog.text.StandardOutput;

/// `proglog certs list`: shows what there is, and warns about what ends soon.
@Command(
        name = "list",
        description = {
            "Lists the certificates in the directory, each with its purpose, expiry date and"
                    + " remaining days. The command needs no key, so it also works on a node. It"
                    + " prints a warning to standard error for each certificate that expires"
                    + " soon."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:no certificate expires soon",
            "1:a certificate expires soon, has expired or cannot be read, or there is none",
            "2:wrong usage"
        },
        footer = {
            "  ./proglog certs list",
            "In cron, this mails a warning:",
            "  ./proglog certs list --dir /etc/proglog/certs >/dev/null"
        })
final class ListCertsCommand extends CertsSubcommand {

    private static final long SECONDS_A_DAY = Duration.ofDays(1).toSeconds();
    private static final String ROW = "%-28s %-10s  %4s  %s";

    @Option(
            names = "--within",
            paramLabel = "<days>",
            defaultValue = "30",
            description =
                    "Warn this many days before a certificate expires. Default:"
                            + " ${DEFAULT-VALUE}.")
    private int within = 30;

    ListCertsCommand(CertsCommand certs) {
        super(certs);
    }

    @Override
    int run() throws IOException {
        List<CertificateFile> files = CertificateFile.in(directory());
        out().println(ROW.formatted("file", "last day", "left", "for"));
        int exitCode = ExitCode.OK;
        for (CertificateFile file : files) {
            for (X509Certificate certificate : file.certificates()) {
                Instant end = certificate.getNotAfter().toInstant();
                long left = Math.ceilDiv(Duration.between(now(), end).toSeconds(), SECONDS_A_DAY);
                print(
                        List.of(
                                ROW.formatted(
                                        directory().relativize(file.path()),
                                        LocalDate.ofInstant(end, ZoneOffset.UTC),
                                        left,
                                        CertificateFile.purpose(certificate))));
                if (left < within) {
                    warn("%s %s".formatted(file.path(), ending(end, left)));
                    exitCode = FAILED;
                }
            }
        }
        StandardOutput.requireWritten(out());
        return exitCode;
    }

    private String ending(Instant end, long left) {
        return end.isBefore(now())
                ? "expired on " + LocalDate.ofInstant(end, ZoneOffset.UTC)
                : "expires in %s days; renew it with ./proglog certs renew".formatted(left);
    }
}
