/// Stages `authority` to `key-files`: [CertificateAuthority] makes the files that `mylog.security`
/// reads.
///
/// The CA's key and each new key are made in one directory. A CA for several machines would sign a
/// public key that is sent to it, and would never see the private key. Nothing is renewed or
/// revoked.
@NullMarked
package mylog.ca;

import org.jspecify.annotations.NullMarked;
