package proglog.cli.local;

import java.io.IOException;
import java.io.PrintWriter;
import proglog.cli.node.ClusterDirectory;
import proglog.cli.node.ClusterPlan;
import proglog.text.ShellCommand;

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

    /// @param add `acl add`, with the options that address the cluster
    void printForCluster(ShellCommand add, PrintWriter out) {
        ShellCommand toUser = add.argument(name);
        print(
                """
                grant permissions, such as:
                  %s
                  %s
                """
                        .formatted(
                                toUser.argument("logs/orders")
                                        .argument("produce")
                                        .argument("consume"),
                                toUser.argument("groups/" + name).argument("consume")),
                out);
    }

    void printForFile(PrintWriter out) {
        print(
                """
                grant permissions in the ACL of every node, such as:
                  p, %1$s, logs/orders, produce
                  p, %1$s, logs/orders, consume
                  p, %1$s, groups/%1$s, consume
                """
                        .formatted(name),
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
