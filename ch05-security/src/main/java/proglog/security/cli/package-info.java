/// The programs of chapter 5: a server and a client with mutual TLS, and `proglog certs`, which
/// makes their certificates. Start with [CertsCommand].
///
/// **Certificates.** The commands below `certs` extend [CertsSubcommand], and work on one
/// directory. [CertificateAuthority] signs, and [CertificateFiles] writes the new certificates and
/// keys, all of them or none. A renewal keeps the keys ([RenewCertsCommand]), so each new file fits
/// those that are still the old ones.
///
/// **Server and client.** [Main] and [SecureLogClient] are those of chapter 4, with
/// [SecurityOptions] and [SecureChannelOptions]. The later chapters' commands take the same
/// options.
///
/// **What it leaves out.** The CA is for a small cluster: its key is a file, and it revokes
/// nothing.
@NullMarked
package proglog.security.cli;

import org.jspecify.annotations.NullMarked;
