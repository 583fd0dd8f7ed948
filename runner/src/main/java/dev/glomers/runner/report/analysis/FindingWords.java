package dev.glomers.runner.report.analysis;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.Condition;
import dev.glomers.runner.report.effects.Setting;
import dev.glomers.runner.report.effects.SettingChange;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.SettingWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Writes the two kinds of sentences. Each quotes the means of two settings, and names all that varies about them.
 *
 * @param programs the parameters that tell the programs of the case apart
 */
record FindingWords(List<Parameter> programs, List<Condition> conditions) {
    /**
     * {@code Partitions raise the maximum stable latency in all 6 settings, for example from 81 ms to 3,900 ms with 9 nodes.}
     *
     * @param settings in how many settings this holds; 1 to speak only of the example
     */
    String effect(Condition changed, SettingChange example, int settings) {
        String from = example.before().valueOf(changed.option());
        String to = example.after().valueOf(changed.option());
        String verb = example.isRise() ? " raise" : " lower";
        String cause = changed.option() == TestOption.NEMESIS && from.equals(Condition.NONE)
                ? SettingWords.at(changed.name(), to) + verb
                : "going " + SettingWords.range(changed.name(), from, to) + verb + "s";
        String means = "from " + mean(example.before()) + " to " + mean(example.after());
        List<Condition> others = new ArrayList<>(conditions);
        others.remove(changed);
        String claim = cause + " the " + example.metric().words();
        return sentence(claim, means, program(example.after()), others, example, settings);
    }

    /**
     * {@code With 9 nodes, strategy tree has the fewest messages per operation at 8 (next is strategy flood at 16).}
     *
     * @param lead the change from the second program to the winner
     */
    String winner(SettingChange lead, int settings) {
        Metric metric = lead.metric();
        String least = metric == Metric.MSGS_PER_OP ? "fewest" : "lowest";
        String claim = "%s has the %s %s"
                .formatted(name(lead.after()), metric.lessIsBetter() ? least : "highest", metric.words());
        String means =
                "at %s (next is %s at %s)".formatted(mean(lead.after()), name(lead.before()), mean(lead.before()));
        return sentence(claim, means, List.of(), conditions, lead, settings);
    }

    private static String sentence(
            String claim,
            String means,
            List<String> program,
            List<Condition> others,
            SettingChange example,
            int settings) {
        String scope = settings == 2 ? "both settings" : "all " + settings + " settings";
        List<String> place = new ArrayList<>(program);
        for (Condition other : others) {
            String value = example.after().valueOf(other.option());
            if (settings > 1 && other.option() == TestOption.NEMESIS) {
                scope += " " + SettingWords.underNemesis(value);
            } else {
                place.add(SettingWords.at(other.name(), value));
            }
        }
        String text = claim + " " + means;
        if (!place.isEmpty()) {
            String with = "with " + SettingWords.list(place);
            text = settings == 1
                    ? with + ", " + text
                    : "%s in %s, for example %s %s".formatted(claim, scope, means, with);
        }
        String end = example.repeats() == 1 ? ", in a single repeat." : ".";
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1) + end;
    }

    private String name(Setting setting) {
        return String.join(", ", program(setting));
    }

    /** Empty if the case has only one program. */
    List<String> program(Setting setting) {
        List<String> words = programs.stream()
                .filter(parameter -> setting.group().first().parameters().containsKey(parameter.name()))
                .map(parameter -> SettingWords.at(
                        parameter.name(), parameter.of(setting.group().first())))
                .toList();
        return words.isEmpty() && !programs.isEmpty() ? List.of("the default program") : words;
    }

    private static String mean(Setting setting) {
        String unit = setting.metric() == Metric.THROUGHPUT ? " per second" : "";
        return Numbers.withUnit(setting.metric(), setting.mean()) + unit;
    }
}
