package dev.glomers.bench.scenario;

import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.nemesis.targeting.Grudge;
import dev.glomers.checkers.edn.Edn;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Writes the text of a scenario, which {@link ScenarioReader} reads. */
final class ScenarioWriter {
    private static final int NANO_DIGITS_OF_MILLIS = 6;
    private static final Pattern PLAIN = Pattern.compile("[^\\s\\p{Z}\\u200b\\u2060\\ufeff\"#\\\\]+");

    private final StringBuilder out = new StringBuilder();

    String write(Scenario scenario) {
        if (!scenario.flags().isEmpty()) {
            line("test", scenario.flags().stream().map(ScenarioWriter::word).toList());
        }
        scenario.seed().ifPresent(seed -> line("seed", List.of(Long.toString(seed))));
        if (scenario.hasSequentialDelays()) {
            line(ScenarioReader.DELAYS, List.of(ScenarioReader.SEQUENTIAL));
        }
        if (!scenario.members().isEmpty()) {
            line("members", List.of(ids(scenario.members())));
        }
        if (!scenario.events().isEmpty()) {
            heading("Events: time in ms, who, what.");
            scenario.events().forEach(this::event);
        }
        if (!scenario.messages().isEmpty()) {
            heading("Messages: from, to, type, number, and a delay or lost.");
            scenario.messages().forEach(this::message);
        }
        // A plan is longer than a screen, and would hide the events.
        scenario.plan().ifPresent(json -> {
            heading("The system under test.");
            line(ScenarioReader.PLAN, List.of(json));
        });
        return out.toString();
    }

    /** The line of one event, without a line break. */
    static String lineOf(Event event) {
        ScenarioWriter writer = new ScenarioWriter();
        writer.event(event);
        return writer.out.toString().strip();
    }

    private void heading(String words) {
        out.append(out.isEmpty() ? "# " : "\n# ").append(words).append('\n');
    }

    private void line(String first, List<String> words) {
        out.append(first);
        words.forEach(word -> out.append(' ').append(word));
        out.append('\n');
    }

    private void event(Event event) {
        List<String> words = new ArrayList<>();
        words.add((event.isFault() ? "" : "client " + event.client() + " ") + word(event.f()));
        if (event.aim() instanceof FaultTarget.Nodes nodes) {
            words.add(ids(nodes.ids()));
        } else if (event.aim() instanceof Grudge grudge) {
            words.add(grudge(grudge));
        }
        if (event.value() != null || !event.extra().isEmpty() && event.point().isEmpty()) {
            words.add(Edn.write(event.value()));
        }
        if (!event.extra().isEmpty()) {
            words.add(Edn.write(event.extra()));
        }
        line(millis(event.timeNanos()), words);
    }

    private void message(MessageRule rule) {
        List<String> words = new ArrayList<>(List.of(ScenarioReader.ARROW, ids(rule.dest())));
        if (rule.type().isPresent() || rule.number().isPresent()) {
            words.add(rule.type().map(ScenarioWriter::word).orElse("*"));
        }
        rule.number().ifPresent(number -> words.add(Integer.toString(number)));
        if (rule.share() < 1) {
            words.add(plain(BigDecimal.valueOf(rule.share()).movePointRight(2)) + "%");
        }
        rule.delaysNanos().forEach(delay -> words.add(millis(delay) + "ms"));
        if (rule.delaysNanos().isEmpty()) {
            words.add(ScenarioReader.LOST);
        }
        if (rule.fromNanos() > 0) {
            words.add("from " + millis(rule.fromNanos()));
        }
        if (rule.untilNanos() < MessageRule.FOREVER) {
            words.add("until " + millis(rule.untilNanos()));
        }
        line(ids(rule.src()), words);
    }

    /** Writes a bar if the partition splits the nodes into two parts, and an arrow for each receiver otherwise. */
    private static String grudge(Grudge grudge) {
        Map<String, Set<String>> drops = grudge.drops();
        List<String> first = new ArrayList<>();
        List<String> second = new ArrayList<>();
        Set<String> other = drops.values().iterator().next();
        drops.forEach((receiver, senders) -> (senders.equals(other) ? first : second).add(receiver));
        // Compare the order, too, since a history shows it.
        if (Edn.write(Grudge.between(List.of(first, second)).drops()).equals(Edn.write(drops))) {
            return ids(first) + " | " + ids(second);
        }
        List<String> arrows = new ArrayList<>();
        drops.forEach((receiver, senders) -> arrows.add(ids(senders) + " -> " + receiver));
        return String.join(" and ", arrows);
    }

    private static String ids(Collection<String> ids) {
        return ids.isEmpty() ? ScenarioReader.NOBODY : word(String.join(",", ids));
    }

    private static String word(String word) {
        return PLAIN.matcher(word).matches() ? word : Edn.write(word);
    }

    /** Formats a time in ms, without trailing zeros. */
    private static String millis(long nanos) {
        return plain(BigDecimal.valueOf(nanos, NANO_DIGITS_OF_MILLIS));
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }
}
