/// Authentication by mutual TLS, and authorization by an access list. Start with [Security].
///
/// ## Design
///
/// All of it stands around the service, which knows nothing of it. A call passes three steps:
///
/// 1. [MutualTls] admits a connection only with a certificate of our authority. It speaks TLS 1.3
///    and resumes no session, so every connection shows its certificates.
/// 2. [Authentication] makes the certificate's common name the call's [Subject].
/// 3. [Authorization] looks up the [Action] that the method needs, and asks an [Authorizer]. A
///    method that is not listed is denied to everyone.
///
/// A stream may outlive its right, so each message is checked. To make that cheap, a call keeps its
/// last permission with the *generation* of the rules, and asks again only after they have changed.
///
/// Certificates and rules are reloaded every second, each as a set of files. An invalid change
/// leaves the old set active.
///
/// ## What it leaves out
///
/// - **Revocation lists and OCSP.** A stolen key works until its certificate expires, its authority
///   is replaced, or the policy drops its name.
/// - **Rights to parts of the log.** The object of every rule is `*`, so a client that may consume
///   can read all records.
/// - **Ending an idle stream.** A revoked right takes effect at the next message, so a consumer
///   that waits at the end of the log stays connected until there is a record to deny.
/// - **Session resumption and native TLS.** Each connection costs a full handshake, and the JDK
///   encrypts large batches more slowly than OpenSSL.
/// - **Encryption on the disk, and an audit of permitted calls.**
@NullMarked
package proglog.security;

import org.jspecify.annotations.NullMarked;
