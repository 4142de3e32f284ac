import java.nio.file.Path;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;
import proglog.loadbalance.TopicConsumer;
import proglog.loadbalance.TopicMessage;
import proglog.loadbalance.TopicProducer;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;

/** Appends to the topic "greetings", and prints the records that no earlier run has printed. */
public class Client {

    /** The arguments are a server, such as 127.0.0.1:8400, and the certificate directory. */
    public static void main(String[] args) throws Exception {
        try (MutualTls tls = MutualTls.openClient(TlsFiles.in(Path.of(args[1]), "root"));
                Proglog proglog = Proglog.connect("proglog:///" + args[0], tls);
                TopicProducer producer = proglog.topic("greetings").producer();
                TopicConsumer consumer = proglog.topic("greetings").consumer("example")) {
            producer.send(Message.of("hello from Java").withKey("java")).join();

            consumer.stopAtEnd();
            while (consumer.hasNext()) {
                TopicMessage record = consumer.next();
                System.out.println(record.offset() + " " + record.message().value().toUtf8());
            }
            consumer.save();
        }
    }
}
