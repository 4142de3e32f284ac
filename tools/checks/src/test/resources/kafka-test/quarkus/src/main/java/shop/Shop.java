package shop;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;

@Singleton
class Shop {
    final BlockingQueue<String> billed = new LinkedBlockingQueue<>();

    @Inject
    @Channel("placed")
    Emitter<String> orders;

    @Incoming("orders")
    void bill(String order) {
        billed.add(order);
    }
}
