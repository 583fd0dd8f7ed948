package shop;

import static shop.ShopSystem.app;
import static shop.ShopSystem.simulation;

import dev.glomers.bench.junit.Seeds;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.simulation.InlineWorkload;
import java.time.Duration;

/** Each test finds one of the shop's {@link Bugs}, if it is turned on: {@code mvn test -Dshop.bugs=lost-update}. */
class ShopTest {
    @Seeds(3)
    void noUpdateIsLost(long seed) {
        InlineWorkload stock = InlineWorkload.of("stock", """
                requests:
                  add: {value: $1..5, http: POST /stock, send: $value}
                  read: {read-only: true, http: GET /stock, reply: int, at-end: only}
                check: counter
                """);
        simulation(stock, app("app")).seed(seed).run().assertValid();
    }

    @Seeds(3)
    void aPurchaseIsBookedOnceThoughConnectionsBreak(long seed) {
        InlineWorkload ledger = InlineWorkload.of("ledger", """
                requests:
                  buy: {value: $unique, http: POST /ledger, send: $value}
                  ledger: {read-only: true, http: GET /ledger, reply: [int], at-end: only}
                check: {once: {request: buy, effects: ledger}}
                """);
        simulation(ledger, app("app")).nemesisBetween(Fault.RESET, "app", "db").seed(seed).run().assertValid();
    }

    @Seeds(3)
    void anOrderIsChargedOnceThoughTheProviderIsSlow(long seed) {
        InlineWorkload payments = InlineWorkload.of("payments", """
                mocks:
                  payments:
                    charge:
                      http: POST /charges
                      value: $body.order
                      sometimes: [silent, late, 503]
                      same-for: $headers.idempotency-key
                requests:
                  buy: {value: $unique, http: POST /pay, send: $value}
                check: {once: {request: buy, effects: charge}}
                """);
        simulation(payments, app("app")).seed(seed).run().assertValid();
    }

    @Seeds(3)
    void noInstanceServesAStaleItem(long seed) {
        InlineWorkload items = InlineWorkload.of("items", """
                keys: 2
                requests:
                  write: {value: $unique, http: PUT /items/$key, send: $value}
                  read: {read-only: true, http: GET /items/$key, reply: {value: any}}
                check: {linearizable: register}
                """);
        simulation(items, app("app").count(2)).seed(seed).run().assertValid();
    }

    @Seeds(3)
    void theLockProtectsTheStockThoughItsHolderPauses(long seed) {
        InlineWorkload lock = InlineWorkload.of("lock", """
                requests:
                  add: {value: $1..5, http: POST /locked, send: $value, refused: 409}
                  read: {read-only: true, http: GET /locked, reply: int, at-end: only}
                check: counter
                """);
        simulation(lock, app("app").count(2))
                .nemesisOn(Fault.PAUSE, "app")
                .timeLimit(Duration.ofSeconds(15))
                .seed(seed)
                .run()
                .assertValid();
    }

    @Seeds(3)
    void eachOrderHasItsEventThoughTheApplicationIsKilled(long seed) {
        InlineWorkload events = InlineWorkload.of("events", """
                requests:
                  order: {value: $unique, http: POST /orders, send: $value}
                  orders: {read-only: true, http: GET /orders, reply: [int], at-end: only}
                  events: {read-only: true, http: GET /events, reply: [int], at-end: only}
                check: {same: {request: order, first: orders, second: events}}
                """);
        simulation(events, app("app")).nemesisOn(Fault.KILL, "app").seed(seed).run().assertValid();
    }
}
