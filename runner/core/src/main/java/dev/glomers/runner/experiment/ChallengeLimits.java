package dev.glomers.runner.experiment;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.checkers.Lazy;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Tells the limits that a challenge sets from those that a user has written. */
public final class ChallengeLimits {
    private final Supplier<List<Cell>> official;

    /** The challenges are read when they are first needed. */
    public ChallengeLimits(ExperimentFiles files) {
        this.official = new Lazy<>(() -> read(files));
    }

    private static List<Cell> read(ExperimentFiles files) {
        Path file = files.bundled().resolve(ChallengeCase.FILE);
        if (new ExperimentReader(files).read(file) instanceof ExperimentReader.ReadResult.Accepted accepted) {
            return accepted.experiment().cells();
        }
        throw new UserError(file + ": found no readable file; expected the challenges that come with Glomers"
                + "\n    install it again");
    }

    /**
     * The expectations of the challenges that a test stands for: by the name of its case, or because it has their
     * conditions under another name. Empty for any other test.
     */
    public List<Expectation> of(String name, Map<String, String> parameters) {
        Map<TestOption, String> options = new EnumMap<>(TestOption.class);
        for (TestOption option : TestOption.values()) {
            options.put(option, parameters.getOrDefault(option.label(), option.defaultValue()));
        }
        return official.get().stream()
                .filter(challenge -> challenge.workload().equals(parameters.get(Parameters.WORKLOAD)))
                .filter(challenge -> Cell.challengeOf(challenge.name()).equals(Cell.challengeOf(name))
                        || UnjudgedLimits.changes(challenge.parameters(), options)
                                .isEmpty())
                .flatMap(challenge -> challenge.expectations().stream())
                .toList();
    }
}
