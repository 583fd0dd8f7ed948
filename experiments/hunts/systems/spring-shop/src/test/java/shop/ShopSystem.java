package shop;

import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.simulation.InlineWorkload;
import dev.glomers.bench.simulation.SimulatedService;
import dev.glomers.bench.simulation.Simulation;
import java.time.Duration;

/** The shop and its database, as all tests run them. */
final class ShopSystem {
    private static final SimulatedService DB =
            SimulatedService.named("db").use("postgres").env("SCHEMA", "schema.sql");

    private ShopSystem() {}

    /** The application, with the bugs that the system property shop.bugs lists. */
    static SimulatedService app(String name) {
        return SimulatedService.named(name)
                .mainClass(Shop.class)
                .env("SPRING_DATASOURCE_URL", "jdbc:postgresql://db/postgres?user=postgres")
                .env("SHOP_BUGS", System.getProperty("shop.bugs", ""))
                .after("db")
                .readyOnRequest("GET /stock")
                .servesClients();
    }

    static Simulation simulation(InlineWorkload workload, SimulatedService... applications) {
        return Simulation.of(workload, DB, applications)
                .clients(4)
                .rate(30)
                .timeLimit(Duration.ofSeconds(5))
                .latency(Duration.ofMillis(10))
                .nemesisInterval(Duration.ofMillis(500))
                .nemesisTiming(FaultTiming.MESSAGES);
    }
}
