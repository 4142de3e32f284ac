package proglog.kafkatest.dropin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/// Gives a class that extends `GenericContainer` [BrokerContainer] as its superclass.
///
/// A class file names each class once, as a constant of the form `1, length, name`. So one replaced
/// constant redirects the superclass, its constructor and the calls of `super`.
final class ContainerPatch {

    private static final String BEFORE = constant("org/testcontainers/containers/GenericContainer");
    private static final String AFTER = constant("proglog/kafkatest/dropin/BrokerContainer");

    private ContainerPatch() {}

    static byte[] apply(byte[] code) {
        String text = new String(code, ISO_8859_1);
        if (!text.contains(BEFORE)) {
            throw new IllegalArgumentException("it does not extend GenericContainer");
        }
        return text.replace(BEFORE, AFTER).getBytes(ISO_8859_1);
    }

    private static String constant(String name) {
        return "\1\0" + (char) name.length() + name;
    }
}
