package proglog.security;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.spec.InvalidKeySpecException;
import java.util.HexFormat;
import java.util.Objects;

/// Wraps private keys in OpenSSL's older formats as PKCS#8, the only format that the JDK reads.
///
/// ```
/// PrivateKeyInfo ::= SEQUENCE {          -- PKCS#8, RFC 5208
///   version    INTEGER (0),
///   algorithm  SEQUENCE { OBJECT IDENTIFIER, parameters },
///   key        OCTET STRING }            -- the key in its older format
///
/// ECPrivateKey ::= SEQUENCE {            -- SEC 1, RFC 5915
///   version    INTEGER (1),
///   key        OCTET STRING,
///   curve      [0] OBJECT IDENTIFIER,
///   publicKey  [1] BIT STRING OPTIONAL }
/// ```
final class Pkcs8 {

    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final byte CURVE = (byte) 0xA0;

    private static final byte[] VERSION = {2, 1, 0};
    private static final byte[] RSA = // 1.2.840.113549.1.1.1, and no parameters
            HexFormat.of().parseHex("06092a864886f70d0101010500");
    private static final byte[] EC = // 1.2.840.10045.2.1
            HexFormat.of().parseHex("06072a8648ce3d0201");

    private Pkcs8() {}

    static byte[] ofRsa(byte[] key) throws InvalidKeySpecException {
        return wrap(key, element(SEQUENCE, RSA));
    }

    static byte[] ofEc(byte[] key) throws InvalidKeySpecException {
        return wrap(key, element(SEQUENCE, EC, curve(ByteBuffer.wrap(key))));
    }

    private static byte[] wrap(byte[] key, byte[] algorithm) throws InvalidKeySpecException {
        return element(SEQUENCE, VERSION, algorithm, element(OCTET_STRING, key));
    }

    private static byte[] element(int tag, byte[]... parts) throws InvalidKeySpecException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        int length = content.size();
        if (length > 0xFFFF) {
            throw new InvalidKeySpecException("a key of %s bytes is too long".formatted(length));
        }
        ByteArrayOutputStream element = new ByteArrayOutputStream();
        element.write(tag);
        if (length > 0xFF) {
            element.write(0x82);
            element.write(length >> 8);
        } else if (length > 0x7F) {
            element.write(0x81);
        }
        element.write(length);
        element.writeBytes(content.toByteArray());
        return element.toByteArray();
    }

    private static byte[] curve(ByteBuffer key) throws InvalidKeySpecException {
        try {
            key.get();
            length(key); // of the whole, whose elements follow
            while (key.hasRemaining()) {
                byte tag = key.get();
                int length = length(key);
                Objects.checkFromIndexSize(key.position(), length, key.limit());
                if (tag == CURVE) {
                    byte[] curve = new byte[length];
                    key.get(curve);
                    return curve;
                }
                key.position(key.position() + length);
            }
        } catch (BufferUnderflowException | IndexOutOfBoundsException cut) {
            throw new InvalidKeySpecException("it ends too early", cut);
        }
        throw new InvalidKeySpecException("it does not name its curve");
    }

    // One byte; or how many bytes follow, and these.
    private static int length(ByteBuffer element) {
        int first = Byte.toUnsignedInt(element.get());
        if (first <= 0x7F) {
            return first;
        }
        int length = 0;
        for (int left = first & 0x7F; left > 0; left--) {
            length = length << 8 | Byte.toUnsignedInt(element.get());
        }
        return length;
    }
}
