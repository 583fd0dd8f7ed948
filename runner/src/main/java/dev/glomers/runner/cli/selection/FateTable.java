package dev.glomers.runner.cli.selection;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.archive.ProgramFates;
import dev.glomers.runner.programs.fate.Fate;
import dev.glomers.runner.programs.fate.ProgramFate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The fates of a directory's programs before the first test, in at most one line each. The report has all evidence. */
final class FateTable {
    private static final int MAX_NAMED = 3;

    private FateTable() {}

    static List<String> lines(List<ProgramFate> programs) {
        ProgramFates fates = new ProgramFates(programs);
        List<ProgramFate> single = Stream.of(Fate.TESTED, Fate.BROKEN)
                .flatMap(fate -> fates.with(fate).stream().sorted(Comparator.comparing(FateTable::challenges)))
                .toList();
        int width = single.stream()
                .mapToInt(each -> challenges(each).length())
                .max()
                .orElse(0);
        List<String> lines = new ArrayList<>();
        single.forEach(each -> lines.add(line(each.fate(), challenges(each), width, each.program())));
        for (Fate fate : List.of(Fate.LEFT_OUT, Fate.NO_NODE)) {
            List<String> names =
                    fates.with(fate).stream().map(ProgramFate::program).toList();
            if (!names.isEmpty()) {
                lines.add(line(fate, "", width, Enumeration.some(names, MAX_NAMED)));
            }
        }
        return lines;
    }

    private static String challenges(ProgramFate program) {
        return String.join(",", program.challenges());
    }

    private static String line(Fate fate, String challenges, int width, String programs) {
        return "  %-8s  %s%s  %s"
                .formatted(fate.words(), challenges, " ".repeat(width - challenges.length()), programs);
    }
}
