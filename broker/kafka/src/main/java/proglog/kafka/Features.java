package proglog.kafka;

import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import proglog.named.Topics;

/// The features of KIP-584 by which clients choose a protocol. A feature is finalized once all
/// nodes know it.
final class Features {

    private static final String TRANSACTIONS = "transaction.version";
    private static final short NEW_EPOCH_FOR_EACH_TRANSACTION = 2; // KIP-890

    private Features() {}

    static ApiVersionsResponseData addTo(ApiVersionsResponseData response, Topics topics) {
        add(
                response,
                TRANSACTIONS,
                NEW_EPOCH_FOR_EACH_TRANSACTION,
                topics.transactions().areAvailable());
        // A client keeps the features of the greatest epoch that it has seen.
        return response.setFinalizedFeaturesEpoch(response.finalizedFeatures().size());
    }

    private static void add(
            ApiVersionsResponseData response, String name, short level, boolean isFinalized) {
        // A client that asks with version 3 rejects the minimum 0.
        response.supportedFeatures()
                .add(
                        new SupportedFeatureKey()
                                .setName(name)
                                .setMinVersion((short) 1)
                                .setMaxVersion(level));
        if (isFinalized) {
            response.finalizedFeatures()
                    .add(
                            new FinalizedFeatureKey()
                                    .setName(name)
                                    .setMinVersionLevel(level)
                                    .setMaxVersionLevel(level));
        }
    }
}
