package dev.glomers.bench.cli.common;

import dev.glomers.bench.process.SearchBudget;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** The flags that limit a search of many runs of one test. */
public final class SearchFlags {
    private static final Duration DEFAULT_TIME = Duration.ofSeconds(60);

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            converter = Time.class,
            description =
                    "Stop the search after this time, such as `90s` or `5m`, or `5m-cpu` for CPU time. A plain number counts"
                            + " seconds. Default: 60s. For shrinking, the time of ten runs of the test, but at least 30s, and twice"
                            + " as long while over ten ops or five faults are left. With only --trials, shrinking has no time"
                            + " limit.")
    private @Nullable SearchBudget time;

    @Option(
            names = "--trials",
            paramLabel = "N",
            converter = Count.class,
            description = "Stop the search after this many trials. Each trial runs the test once. Default: no limit.")
    private int trials = Integer.MAX_VALUE;

    public SearchBudget budget() {
        return (time == null ? SearchBudget.of(DEFAULT_TIME) : time).withMaxTrials(trials);
    }

    /** Empty if the user has given neither flag. */
    public Optional<SearchBudget> forShrinking() {
        if (time != null) {
            return Optional.of(budget());
        }
        return trials < Integer.MAX_VALUE ? Optional.of(SearchBudget.ofTrials(trials)) : Optional.empty();
    }

    static final class Time implements ITypeConverter<SearchBudget> {
        @Override
        public SearchBudget convert(String text) {
            if (text.matches("\\d{1,9}")) {
                return SearchBudget.of(Duration.ofSeconds(Long.parseLong(text)));
            }
            return SearchBudget.parse(text).orElseThrow(() -> new UnexpectedValue(SearchBudget.EXPECTED));
        }
    }

    static final class Count implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            if (!text.matches("\\d{1,9}")) {
                throw new UnexpectedValue("a whole number, 0 or more");
            }
            return Integer.valueOf(text);
        }
    }
}
