package dev.glomers.runner.archive;

import dev.glomers.bench.plan.TestOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the user chose for a run or a hunt beside its experiment, as far as the history or the grade of a test depends on it.
 *
 * @param experiment a path or a name, as it was written
 * @param nodes the values of {@code --node}
 * @param revision the commit, or for a run of an earlier release the name that the user wrote
 * @param overrides the options that replace those of the experiment
 * @param image the image of the run, or the one that a run on the simulator has named
 * @param maelstrom the directory of the user's own Maelstrom
 */
public record RunRequest(
        String experiment,
        List<String> nodes,
        Optional<String> revision,
        Optional<String> build,
        Map<TestOption, String> overrides,
        boolean isQuick,
        boolean failsDisturbed,
        boolean wantsRealClock,
        Optional<String> raceBudget,
        Optional<String> harnessMemory,
        Optional<String> nodeMemory,
        Optional<String> image,
        Optional<String> maelstrom) {
    /** The value of these flags could be taken for the experiment. */
    private static final Pattern WITH_VALUE =
            Pattern.compile("--(node|revision|build|results|only|cell|engine|image|maelstrom|clock|label|faults-from)");

    public static RunRequest of(RunManifest run) {
        StoredFlags flags = new StoredFlags(run.argv());
        Map<TestOption, String> overrides = flags.options();
        // The record of each test has its own script, and a hunt's flags only describe its search.
        overrides
                .keySet()
                .removeIf(option ->
                        option == TestOption.NEMESIS_SCRIPT || run.argv().indexOf("run") != 0);
        Optional<String> commit = RunInputs.in(run.provenance()).flatMap(RunInputs::revision);
        return new RunRequest(
                experiment(flags.own(), run.experiment()),
                flags.values("--node"),
                flags.value("--revision").map(commit::orElse),
                flags.value("--build"),
                overrides,
                flags.has(RunSummary.QUICK),
                flags.has("--fail-disturbed"),
                flags.value("--clock").equals(Optional.of("real")),
                flags.value("--race-budget"),
                flags.value("--harness-memory"),
                flags.value("--node-memory"),
                Optional.ofNullable(run.provenance().get("image")).or(() -> flags.value("--image")),
                flags.value("--maelstrom"));
    }

    private static String experiment(List<String> words, String name) {
        for (int i = 1; i < words.size(); i++) {
            String word = words.get(i);
            boolean isValue =
                    word.startsWith("-") || WITH_VALUE.matcher(words.get(i - 1)).matches();
            String file = word.substring(word.lastIndexOf('/') + 1);
            if (!isValue && file.replaceFirst("\\.ya?ml$", "").equals(name)) {
                return word;
            }
        }
        return name;
    }
}
