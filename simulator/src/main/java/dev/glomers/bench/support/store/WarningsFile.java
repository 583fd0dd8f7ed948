package dev.glomers.bench.support.store;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code warnings.edn}, for programs. Each warning about a node has a line with a map, which is there even if the test
 * is killed.
 */
public final class WarningsFile {
    private static final String NAME = "warnings.edn";

    private WarningsFile() {}

    public static synchronized void add(Path store, Warning warning) throws IOException {
        Sentences advice = warning.advice();
        String line = Edn.write(Edn.map(
                "kind",
                Keyword.of(warning.kind().label()),
                "node",
                warning.node(),
                "cause",
                advice.cause(),
                advice.isGuess() ? "hint" : "fix",
                advice.fix(),
                "evidence",
                advice.evidence()));
        Files.writeString(store.resolve(NAME), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** The warnings of a store, up to the first line that is damaged. Empty if it has no such file. */
    public static Optional<List<Warning>> read(Path store) {
        Optional<Path> file = StoreFile.find(store.resolve(NAME));
        if (file.isEmpty()) {
            return Optional.empty();
        }
        List<Warning> warnings = new ArrayList<>();
        try (Reader in = new InputStreamReader(StoreFile.open(file.get()), StandardCharsets.UTF_8)) {
            Edn.readAll(in, NAME).forEachRemaining(line -> {
                if (line instanceof Map<?, ?> map && map.get(Keyword.of("kind")) instanceof Keyword name) {
                    Warning.Kind kind = Warning.Kind.labeled(name.name());
                    boolean isGuess = map.containsKey(Keyword.of("hint"));
                    Sentences advice = new Sentences(
                            text(map, "cause"), text(map, isGuess ? "hint" : "fix"), text(map, "evidence"), isGuess);
                    warnings.add(new Warning(kind, text(map, "node"), advice));
                }
            });
        } catch (IOException | EdnException e) {
            // Use the part that was read.
        }
        return Optional.of(warnings);
    }

    private static String text(Map<?, ?> map, String key) {
        return map.get(Keyword.of(key)) instanceof String text ? text : "";
    }
}
