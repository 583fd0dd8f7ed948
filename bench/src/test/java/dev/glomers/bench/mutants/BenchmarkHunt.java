package dev.glomers.bench.mutants;

import dev.glomers.bench.hunt.Hunt;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** How long each way to hunt takes to find bugs that few seeds show: what {@code measurements/hunt} runs. */
public final class BenchmarkHunt {
    private static final String ROW = "%-58s %-10s %7s %7s %7s %9s %9s%n";

    private final List<String> hunts = new ArrayList<>(List.of("seeds"));
    private final List<String> words = new ArrayList<>();
    private int starts = 10;
    private int limit = 300;

    private BenchmarkHunt() {}

    /**
     * Prints a row for each bug and hunt, and one for each hunt with all of them; exit code 2 for arguments that are
     * none.
     */
    public static void main(String[] arguments) {
        BenchmarkHunt benchmark = new BenchmarkHunt();
        try {
            benchmark.read(arguments);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
        }
        benchmark.run();
    }

    private void read(String[] arguments) {
        for (int i = 0; i < arguments.length; i++) {
            String argument = arguments[i];
            if (!argument.startsWith("--")) {
                words.add(argument);
                continue;
            }
            if (++i == arguments.length) {
                throw new IllegalArgumentException(argument + " needs a value: see --help");
            }
            switch (argument) {
                case "--hunt" -> chooseHunts(arguments[i]);
                case "--starts" -> starts = count(argument, arguments[i]);
                case "--limit" -> limit = count(argument, arguments[i]);
                default ->
                    throw new IllegalArgumentException(
                            "There is no " + argument + ": expected --hunt, --starts or --limit");
            }
        }
    }

    private void chooseHunts(String names) {
        hunts.clear();
        hunts.addAll(List.of(names.split(",")));
        if (!Hunt.byName().keySet().containsAll(hunts)) {
            throw new IllegalArgumentException("--hunt " + names + ": expected some of "
                    + String.join(",", Hunt.byName().keySet()));
        }
    }

    private static int count(String flag, String value) {
        if (!value.matches("[1-9][0-9]{0,6}")) {
            throw new IllegalArgumentException(flag + " " + value + ": expected a number above 0");
        }
        return Integer.parseInt(value);
    }

    private void run() {
        List<Mistake> bugs = RealMistakes.all().stream()
                .filter(each -> words.isEmpty() || words.stream().anyMatch(each.toString()::contains))
                .toList();
        Map<String, List<Chase>> chases = new LinkedHashMap<>();
        System.out.println(starts + " starts each, of up to " + limit + " plays");
        System.out.printf(ROW, "", "", "", "plays", "", "CPU s", "");
        System.out.printf(ROW, "bug", "hunt", "found", "median", "worst", "median", "worst");
        for (Mistake bug : bugs) {
            for (String name : hunts) {
                Hunt hunt = Objects.requireNonNull(Hunt.byName().get(name));
                Chase chase = Chase.of(bug, hunt, starts, limit);
                chases.computeIfAbsent(name, each -> new ArrayList<>()).add(chase);
                System.out.printf(ROW, row(bug.toString(), name, chase));
            }
        }
        chases.forEach(this::total);
    }

    private static Object[] row(String bug, String hunt, Chase chase) {
        return new Object[] {
            bug,
            hunt,
            chase.found() + "/" + chase.starts().size(),
            chase.tests(Chase.MEDIAN),
            chase.tests(Chase.WORST),
            chase.cpuSeconds(Chase.MEDIAN),
            chase.cpuSeconds(Chase.WORST)
        };
    }

    private void total(String hunt, List<Chase> chases) {
        long always = chases.stream().filter(each -> each.found() == starts).count();
        long never = chases.stream().filter(each -> each.found() == 0).count();
        System.out.printf(
                "%s: of %d bugs, %d found by every start, %d by none; one start of each takes %.0f s of CPU%n",
                hunt,
                chases.size(),
                always,
                never,
                chases.stream().mapToDouble(Chase::meanCpuSeconds).sum());
    }
}
