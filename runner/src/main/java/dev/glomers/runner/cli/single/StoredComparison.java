package dev.glomers.runner.cli.single;

import dev.glomers.bench.debug.Reference;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.session.divergence.HistoryDifference;
import dev.glomers.checkers.history.History;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.cli.common.Terminal;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tells the user of {@code glomers debug} whether the replay is still the test that was stored.
 *
 * @param target what the user has named. The failure of a hunt may have no history, but it has a time
 */
record StoredComparison(LoadedTest loaded, Path target, Reference reference) {
    private static final String FIX = " To debug the stored run, restore the program that it had.";

    /** Returns whether there is a stored history, and it is identical. */
    boolean print(Terminal terminal) {
        if (loaded.earlier().isEmpty()) {
            return false;
        }
        EarlierResult earlier = loaded.earlier().get();
        Optional<History> stored = earlier.readHistory();
        Optional<String> difference = stored.isPresent() ? differenceFrom(stored.get()) : differenceFrom(earlier);
        Path record = earlier.history().orElse(target);
        List<String> changed = Files.exists(record) ? filesChangedAfter(record) : List.of();
        String modified = String.join(" and ", changed) + (changed.size() == 1 ? " has" : " have")
                + " been modified since the test was stored";
        if (difference.isPresent()) {
            String cause = changed.isEmpty() ? "The program, its files or its options may have changed" : modified;
            terminal.println(
                    terminal.warning("This is not the stored run: " + difference.get() + ". " + cause + "." + FIX));
        } else if (stored.isEmpty() && !changed.isEmpty()) {
            terminal.println(terminal.warning(modified + ", so this may be another run." + FIX));
        }
        return stored.isPresent() && difference.isEmpty();
    }

    private Optional<String> differenceFrom(History stored) {
        return HistoryDifference.between(stored, reference.history())
                .map(difference -> "its history differs at op " + difference.index());
    }

    private Optional<String> differenceFrom(EarlierResult earlier) {
        return earlier.status()
                .filter(status -> reference.isValid()
                        && List.of(CellStatus.INVALID, CellStatus.HUNG, CellStatus.CRASHED)
                                .contains(status))
                .map(status -> "that one failed, and this one is valid");
    }

    /** The nodes' programs, and the files among their arguments, such as scripts. */
    private List<String> filesChangedAfter(Path record) {
        Set<File> files = new LinkedHashSet<>();
        for (Role role : loaded.test().plan().nodeRoles()) {
            if (role.launch() instanceof Launch.AsProcess process
                    && process.container().isEmpty()) {
                files.add(process.executable().toFile());
                for (String argument : process.arguments()) {
                    boolean isRelative = process.directory().isPresent() && !argument.startsWith("/");
                    files.add(isRelative ? new File(process.directory().get().toFile(), argument) : new File(argument));
                }
            }
        }
        long storedMillis = record.toFile().lastModified();
        return files.stream()
                .filter(file -> file.isAbsolute() && file.isFile() && file.lastModified() > storedMillis)
                .map(File::toString)
                .toList();
    }
}
