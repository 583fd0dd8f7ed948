package shop;

import java.util.Map;
import java.util.UUID;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Repeats a charge with a new idempotency key. The fix derives the key from the order. */
@RestController
class Payments {
    private final RestClient provider;
    private final boolean isFixed;

    Payments(Bugs bugs) {
        SimpleClientHttpRequestFactory requests = new SimpleClientHttpRequestFactory();
        requests.setReadTimeout(1000);
        this.provider = RestClient.builder().requestFactory(requests).build();
        this.isFixed = bugs.isFixed(Bugs.Bug.DOUBLE_CHARGE);
    }

    @PostMapping("/pay")
    void pay(@RequestBody int order) throws InterruptedException {
        Retry.run(() -> provider.post()
                .uri("http://payments/charges")
                .header("Idempotency-Key", isFixed ? "order-" + order : UUID.randomUUID().toString())
                .body(Map.of("order", order))
                .retrieve()
                .toBodilessEntity());
    }
}
