package proglog.kafka;

import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;

/// The features of KIP-584 by which clients choose a protocol.
final class Features {

    private static final String TRANSACTIONS = "transaction.version";
    private static final short NEW_EPOCH_FOR_EACH_TRANSACTION = 2; // KIP-890

    private Features() {}

    static ApiVersionsResponseData addTo(ApiVersionsResponseData response) {
        // A client that asks with version 3 rejects the minimum 0.
        response.supportedFeatures()
                .add(
                        new SupportedFeatureKey()
                                .setName(TRANSACTIONS)
                                .setMinVersion((short) 1)
                                .setMaxVersion(NEW_EPOCH_FOR_EACH_TRANSACTION));
        response.finalizedFeatures()
                .add(
                        new FinalizedFeatureKey()
                                .setName(TRANSACTIONS)
                                .setMinVersionLevel(NEW_EPOCH_FOR_EACH_TRANSACTION)
                                .setMaxVersionLevel(NEW_EPOCH_FOR_EACH_TRANSACTION));
        // A client keeps the features of the greatest epoch that it has seen.
        return response.setFinalizedFeaturesEpoch(response.finalizedFeatures().size());
    }
}
