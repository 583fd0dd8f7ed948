package dev.glomers.bench.benchmark;

import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.Op;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Writes the history of a {@link Scenario} to a file, for {@code measurements/measure commands}. */
public final class WriteHistory {
    private WriteHistory() {}

    /** Takes the kind of history, the number of ops, and the file. */
    public static void main(String[] args) throws IOException {
        History history = scenario(args[0]).history(Integer.parseInt(args[1]));
        Path file = Path.of(args[2]);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        HistoryFile.writeEdn(args[0].equals("register") ? withoutKey(history) : history, file);
    }

    private static Scenario scenario(String kind) {
        return switch (kind) {
            case "register" -> Scenario.ONE_REGISTER;
            case "keys" -> Scenario.TEN_REGISTERS;
            case "set" -> Scenario.SET_FULL;
            default -> Scenario.valueOf(kind.toUpperCase(Locale.ROOT).replace('-', '_'));
        };
    }

    /** As Knossos and Porcupine know registers: the value 3 instead of [0 3]. */
    private static History withoutKey(History history) {
        return new History(history.ops().stream().map(WriteHistory::withoutKey).toList());
    }

    private static Op withoutKey(Op op) {
        return op.value() instanceof List<?> pair && pair.size() == 2 ? op.withValue(pair.get(1)) : op;
    }
}
