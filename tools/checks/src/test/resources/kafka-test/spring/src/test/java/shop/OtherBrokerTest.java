package shop;

import proglog.kafkatest.WithTestBroker;

// Only the broker differs, so Spring must not reuse the context of the other class.
@WithTestBroker(topics = "orders", brokerProperties = "num.partitions=3")
class OtherBrokerTest extends ShopTest {}
