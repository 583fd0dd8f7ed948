package shop;

import static shop.ShopSystem.app;
import static shop.ShopSystem.simulation;

import dev.glomers.bench.junit.Seeds;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.simulation.InlineWorkload;
import java.time.Duration;

/** The requests, checks and faults of all tests of {@link ShopTest} at once. */
class WholeShopTest {
    private static final InlineWorkload EVERYTHING = InlineWorkload.of("everything", """
            mocks:
              payments:
                charge:
                  http: POST /charges
                  value: $body.order
                  sometimes: [silent, late, 503]
                  same-for: $headers.idempotency-key
            requests:
              restock: {value: $1..5, http: POST /stock, send: $value}
              stock: {read-only: true, http: GET /stock, reply: int, at-end: also}
              write: {value: $unique, http: PUT /items/0, send: $value}
              read: {read-only: true, http: GET /items/0, reply: {value: any}}
              pay: {value: $unique, http: POST /pay, send: $value}
              book: {weight: 3, value: $unique, http: POST /ledger, send: $value}
              ledger: {read-only: true, http: GET /ledger, reply: [int], at-end: only}
              add: {weight: 3, value: $1..5, http: POST /locked, send: $value, refused: 409}
              locked: {read-only: true, http: GET /locked, reply: int, at-end: also}
              order: {weight: 3, value: $unique, http: POST /orders, send: $value}
              orders: {read-only: true, http: GET /orders, reply: [int], at-end: only}
              events: {read-only: true, http: GET /events, reply: [int], at-end: only}
            check:
              - counter: {add: restock, read: stock}
              - linearizable: register
              - once: {request: pay, effects: charge}
              - once: {request: book, effects: ledger}
              - counter: {add: add, read: locked}
              - same: {request: order, first: orders, second: events}
            """);

    @Seeds(3)
    void theShopKeepsAllItsPromisesUnderAllFaults(long seed) {
        // Only one instance is killed, because a start of the application costs more CPU time than all requests.
        simulation(EVERYTHING, app("blue"), app("green"))
                .clients(12)
                .rate(100)
                .timeLimit(Duration.ofSeconds(7))
                // Without a warm-up, faults can leave no time for some kind of request, and the test has no verdict.
                .nemesisWarmup(Duration.ofSeconds(1))
                .nemesisBetween(Fault.RESET, "blue", "db")
                .nemesisBetween(Fault.RESET, "green", "db")
                .nemesisOn(Fault.PAUSE, "blue")
                .nemesisOn(Fault.KILL, "green")
                .nemesisInterval(Duration.ofMillis(900))
                .seed(seed)
                .run()
                .assertValid();
    }
}
