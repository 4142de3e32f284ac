/// Authentication by mutual TLS, and authorization by an ACL. Start with [Security].
///
/// ## Design
///
/// Security wraps the service, which is unaware of it. A call passes three steps:
///
/// 1. [MutualTls] admits a connection only with a certificate from our CA. It speaks TLS 1.3 and
///    resumes no session, so every connection presents its certificates.
/// 2. [Authentication] makes the certificate's name the call's [Subject].
/// 3. [Authorization] looks up the [Action] that the method needs, and asks an [Authorizer]. A
///    method that is not listed is denied to everyone.
///
/// A stream may outlive its permission, so each message is checked. To make that cheap, a call
/// caches its last permission with the *generation* of the rules, and asks again only after the
/// rules have changed.
///
/// Certificates and rules are reloaded every second, each as a set of files. An invalid change
/// leaves the old set active.
///
/// ## The classes
///
/// Read those above first, then [Permit], [GuardedCall], [ReloadedFiles] and [CasbinAuthorizer].
/// The commands are in the package `cli`, and the other classes are for:
///
/// - **Keys and certificates.** [TlsFiles] names the files, [PemFile] reads them, and [TlsContexts]
///   configures TLS from them. [ListenerTls] is for clients that lack TLS 1.3 or a certificate.
/// - **Handshakes.** [CertificateCheck] checks the other end and its [Role], and
///   [CertificateDiagnosis] explains a rejection. [CertificateWatch] judges a node's own
///   certificate, and guards its reloads.
/// - **The policy.** [AccessModel] and [PolicyParser] check its files, [Rules] is one version of
///   them, and [AuditLog] records each denial.
///
/// ## What it leaves out
///
/// - **Revocation lists and OCSP.** A stolen key works until its certificate expires, its CA is
///   replaced, or the policy drops its name.
/// - **Permissions for parts of the log.** The object of every rule is `*`, so a client that may
///   consume can read all records.
/// - **Ending an idle stream.** A revocation takes effect at the next message, so a consumer that
///   waits at the end of the log stays connected until there is a record to deny.
/// - **Session resumption and native TLS.** Each connection costs a full handshake, and the JDK
///   encrypts large batches more slowly than OpenSSL.
/// - **Encryption at rest, and an audit of permitted calls.**
@NullMarked
package proglog.security;

import org.jspecify.annotations.NullMarked;
