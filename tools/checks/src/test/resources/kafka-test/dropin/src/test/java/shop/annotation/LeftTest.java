package shop.annotation;

import org.springframework.kafka.test.context.EmbeddedKafka;

@EmbeddedKafka(topics = "left")
class LeftTest extends SideBySide {}
