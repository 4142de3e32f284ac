package proglog.torture.transactions;

import java.util.Optional;
import org.apache.kafka.common.requests.RequestHeader;

/// The two protocols of a transactional producer.
enum Protocol {
    /// The producer adds partitions itself, and keeps its epoch.
    OLD("without KIP-890"),
    /// Each transaction has an epoch of its own.
    KIP_890("with KIP-890");

    private static final short FIRST_PRODUCE_OF_KIP_890 = 12;
    private static final short FIRST_END_OF_KIP_890 = 5;

    private final String words;

    Protocol(String words) {
        this.words = words;
    }

    /// The protocol of a Produce or an EndTxn, which its version tells.
    static Optional<Protocol> of(RequestHeader header) {
        return switch (header.apiKey()) {
            case PRODUCE ->
                    Optional.of(header.apiVersion() < FIRST_PRODUCE_OF_KIP_890 ? OLD : KIP_890);
            case END_TXN -> Optional.of(header.apiVersion() < FIRST_END_OF_KIP_890 ? OLD : KIP_890);
            default -> Optional.empty();
        };
    }

    String words() {
        return words;
    }
}
