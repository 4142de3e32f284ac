package proglog.security.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `proglog certs renew`: signs again what the CA has signed.
///
/// Keys stay as they are. So only certificates change, which are no secrets, and each file by
/// itself fits those that are still the old ones.
@Command(
        name = "renew",
        description = {
            "Replaces the certificates in the directory with new ones for the same keys, names"
                    + " and purposes. Without a name, renews all certificates, including the"
                    + " CA's. A node reloads a renewed file within a second, without a restart."
                    + " A file keeps its owner, its mode and any other content, such as a key."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:renewed",
            "1:there is no certificate to renew, or a file cannot be written",
            "2:wrong usage"
        },
        footer = {
            "  ./proglog certs renew",
            "  ./proglog certs renew a billing",
            "  ./proglog certs renew ca"
        })
final class RenewCertsCommand extends CertsSubcommand {

    @Parameters(
            arity = "0..*",
            paramLabel = "<name>",
            description = "A node, a client, or ca for the CA. Default: all.")
    private List<String> names = List.of();

    @Mixin private Lifetime lifetime = new Lifetime();

    RenewCertsCommand(CertsCommand certs) {
        super(certs);
    }

    @Override
    int run() throws IOException {
        List<CertificateFile> files = CertificateFile.in(directory());
        CertificateAuthority authority = nextAuthority();
        for (String name : names) {
            requireRenewable(name, files, authority);
        }
        Map<Path, List<CertificateFile>> byTarget = new LinkedHashMap<>(); // links lead to one file
        for (CertificateFile file : files) {
            byTarget.computeIfAbsent(file.path().toRealPath(), _ -> new ArrayList<>()).add(file);
        }
        boolean isAnyRenewed = false;
        for (List<CertificateFile> same : byTarget.values()) {
            isAnyRenewed |=
                    renew(same.getFirst(), same.stream().anyMatch(this::isChosen), authority);
        }
        if (!isAnyRenewed) {
            throw new IOException(
                    "nothing was renewed: the CA has signed no certificate in " + directory());
        }
        out().println("next: copy the renewed files to where they are used");
        return ExitCode.OK;
    }

    // A CA that another one has signed can be renewed only by that one.
    private CertificateAuthority nextAuthority() throws IOException {
        CertificateAuthority old = CertificateAuthority.open(directory());
        X509Certificate own = old.identity().certificate();
        boolean isChosen = names.isEmpty() || names.contains(CertificateAuthority.FILE);
        if (!isChosen || !old.hasSigned(own)) {
            return authority();
        }
        return old.renew(Validity.startingAt(now(), own).orLonger(lifetime.from(now(), own)));
    }

    private void requireRenewable(
            String name, List<CertificateFile> files, CertificateAuthority authority)
            throws IOException {
        List<CertificateFile> called =
                files.stream().filter(file -> file.isCalled(name, directory())).toList();
        if (called.isEmpty()) {
            throw new IOException("no certificate %s in %s".formatted(name, directory()));
        }
        if (called.stream().noneMatch(file -> isRenewable(file, authority))) {
            throw new IOException(
                    "nothing was renewed: %s is signed by another CA, which has to renew it"
                            .formatted(name));
        }
    }

    // A file may have the CA's certificate beside one that another CA has signed.
    private boolean isRenewable(CertificateFile file, CertificateAuthority authority) {
        boolean isTheAuthority = file.isCalled(CertificateAuthority.FILE, directory());
        return file.certificates().stream()
                .anyMatch(one ->
                        authority.hasSigned(one) && (isTheAuthority || !authority.isSelf(one)));
    }

    private boolean isChosen(CertificateFile file) {
        return names.isEmpty() || names.stream().anyMatch(name -> file.isCalled(name, directory()));
    }

    /// Returns whether the file has changed.
    private boolean renew(CertificateFile file, boolean chosen, CertificateAuthority authority)
            throws IOException {
        List<X509Certificate> next =
                file.certificates().stream().map(one -> renewed(one, chosen, authority)).toList();
        if (next.equals(file.certificates())) {
            if (chosen && next.stream().noneMatch(authority::hasSigned)) {
                warn("%s is unchanged: another CA has signed it".formatted(file.path()));
            }
            return false;
        }
        file.replaceBy(next);
        Instant end = next.getFirst().getNotAfter().toInstant();
        print(List.of("%-28s until %s".formatted(file.path(), end)));
        return true;
    }

    private X509Certificate renewed(
            X509Certificate old, boolean chosen, CertificateAuthority authority) {
        if (authority.isSelf(old)) {
            return authority.identity().certificate(); // in each copy of ca.pem
        }
        return chosen && authority.hasSigned(old)
                ? authority.renew(old, lifetime.from(now(), old))
                : old;
    }
}
