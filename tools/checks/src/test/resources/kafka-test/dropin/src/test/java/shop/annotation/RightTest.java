package shop.annotation;

import org.springframework.kafka.test.context.EmbeddedKafka;

@EmbeddedKafka(topics = "right")
class RightTest extends SideBySide {}
