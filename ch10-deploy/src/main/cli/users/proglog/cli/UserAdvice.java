package proglog.cli;

import java.io.IOException;
import java.io.PrintWriter;

/// What a new user needs next: permissions, and the properties of its clients. Immutable.
///
/// @param servers the property `bootstrap.servers`
/// @param authority the CA's certificate
record UserAdvice(String name, String servers, String authority) {

    static UserAdvice ofOtherCluster(String name) {
        return new UserAdvice(name, "bootstrap.servers=<host>:<kafka-port>", "ca.pem");
    }

    static UserAdvice ofLocalCluster(String name, ClusterDirectory directory, ClusterPlan plan)
            throws IOException {
        // Properties files take a backslash for an escape.
        return new UserAdvice(
                name,
                new KafkaClientFiles(directory, plan).servers(),
                directory.certificates().resolve("ca.pem").toString().replace('\\', '/'));
    }

    /// @param options with which the command has addressed the cluster
    void printForCluster(String options, PrintWriter out) {
        print(
                """
                grant permissions, such as:
                  ./proglog acl add %1$s logs/orders produce consume%2$s
                  ./proglog acl add %1$s groups/%1$s consume%2$s
                """
                        .formatted(name, options),
                out);
    }

    void printForFile(String policy, PrintWriter out) {
        print(
                """
                grant permissions in %2$s, such as:
                  p, %1$s, logs/orders, produce
                  p, %1$s, logs/orders, consume
                  p, %1$s, groups/%1$s, consume
                """
                        .formatted(name, policy),
                out);
    }

    private void print(String permissions, PrintWriter out) {
        """
        %2$s\
        properties of a Java client:
          %3$s
          security.protocol=SASL_SSL
          sasl.mechanism=SCRAM-SHA-512
          sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \
        username="%1$s" password="<password>";
          ssl.truststore.type=PEM
          ssl.truststore.location=%4$s
        properties of kcat and librdkafka:
          %3$s
          security.protocol=SASL_SSL
          sasl.mechanism=SCRAM-SHA-512
          sasl.username=%1$s
          sasl.password=<password>
          ssl.ca.location=%4$s
        """
                .formatted(name, permissions, servers, authority)
                .lines()
                .forEach(out::println);
    }
}
