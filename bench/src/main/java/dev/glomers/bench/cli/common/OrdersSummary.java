package dev.glomers.bench.cli.common;

import dev.glomers.bench.hunt.orders.Orders;
import dev.glomers.bench.input.ScenarioFile;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of {@code bench orders} and {@code glomers replay --all-orders}.
 *
 * @param file where the order that fails is written
 */
public record OrdersSummary(Orders.Result orders, Path file) {
    /** The default of that file. */
    public static final String DEFAULT_FILE = "order.txt";

    public Validity validity() {
        if (orders.failure().isPresent()) {
            return Validity.INVALID;
        }
        return orders.left() == 0 && orders.undecided() == 0 ? Validity.VALID : Validity.UNKNOWN;
    }

    public void saveFailure() throws IOException {
        if (orders.failure().isPresent()) {
            Orders.Failure failure = orders.failure().get();
            ScenarioFile.write(file, failure.run().plan(), failure.run().scenario());
        }
    }

    /** @param directory the working directory of the user */
    public void print(Screen screen, Path directory) throws IOException {
        screen.blankLine();
        if (orders.failure().isPresent()) {
            printFailure(orders.failure().get(), screen, directory);
            return;
        }
        screen.headline(
                validity(),
                (validity() == Validity.VALID ? "valid in every order: " : "unknown: ")
                        + Plural.of(orders.count() - orders.undecided(), "order") + " of the "
                        + Plural.of(orders.messages(), "message") + " to nodes passed");
        if (orders.undecided() > 0) {
            screen.paragraph("The checkers could not decide " + Plural.of(orders.undecided(), "order")
                    + ". If values are still in transit at the last read, let the scenario wait for 10 s before it.");
        }
        if (orders.left() > 0) {
            screen.paragraph("At least " + Plural.of(orders.left(), "order")
                    + " did not run, and may fail. Give the search a longer --budget.");
        }
        screen.paragraph("Operations, faults and timers kept their times."
                + (orders.isLimited() ? " There are more orders if messages may arrive later: see --late." : ""));
    }

    private void printFailure(Orders.Failure failure, Screen screen, Path directory) throws IOException {
        screen.headline(Validity.INVALID, "order " + failure.number() + " fails");
        screen.paragraph(Sentences.sentence(failure.why()));
        if (failure.delays().isEmpty()) {
            screen.paragraph("This is the scenario's own order.");
        } else {
            String rules = new Scenario("", List.of(), OptionalLong.empty(), List.of(), failure.delays())
                    .text()
                    .lines()
                    .filter(line -> !line.startsWith("#") && !line.isBlank())
                    .collect(Collectors.joining("\n"));
            screen.paragraph("It differs from the scenario in when these messages arrive:\n" + rules);
        }
        screen.blankLine();
        screen.text("Look at it: " + Launchers.argument(directory, failure.run().draw(file)));
    }

    public ObjectNode toJson() {
        ObjectNode json = Json.object()
                .put("verdict", validity().name().toLowerCase(Locale.ROOT))
                .put("orders", orders.count())
                .put("undecided", orders.undecided())
                .put("left", orders.left())
                .put("messages", orders.messages());
        orders.failure()
                .ifPresent(failure -> json.put("explanation", failure.why()).put("scenario", file.toString()));
        return json;
    }
}
