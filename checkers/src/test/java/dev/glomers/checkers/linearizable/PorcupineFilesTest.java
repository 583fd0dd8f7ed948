package dev.glomers.checkers.linearizable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Compares results for the histories of Porcupine's tests. They are not part of this project: {@code
 * -Dglomers.porcupine=DIR} names the folder {@code test_data} of a checkout.
 */
@EnabledIfSystemProperty(
        named = "glomers.porcupine",
        matches = ".+",
        disabledReason = "Porcupine's histories are not part of this project. Name them with -Dglomers.porcupine=DIR.")
class PorcupineFilesTest {
    private static final List<Integer> VALID =
            List.of(2, 5, 7, 18, 25, 31, 38, 45, 48, 49, 51, 53, 56, 67, 75, 76, 80, 87, 92, 95, 98, 100, 101, 102);
    private static final Pattern ETCD = Pattern.compile("(\\d+)\\s+:(\\w+)\\s+:(\\w+)\\s+(.*)$");
    private static final Pattern STORE =
            Pattern.compile(":process (\\d+), :type :(\\w+), :f :(\\w+), :key \"(.*)\", :value (?:nil|\"(.*)\")}");

    /** A register where a cas can also report that it found another value: {@code miss}. */
    private record Register() implements ReversibleModel<String, Did> {
        @Override
        public String initial() {
            return "nil";
        }

        @Override
        public Optional<String> step(String value, Did did) {
            return switch (did.f()) {
                case "write" -> Optional.of(did.value());
                case "read" -> value.equals(did.value()) ? Optional.of(value) : Optional.empty();
                case "miss" -> value.equals(did.value()) ? Optional.empty() : Optional.of(value);
                default -> value.equals(did.value()) ? Optional.of(did.next()) : Optional.empty();
            };
        }

        @Override
        public boolean isReadOnly(Did did) {
            return did.f().equals("read") || did.f().equals("miss");
        }

        @Override
        public States<String> before(Did did, States<String> after) {
            return switch (did.f()) {
                case "write" -> after.contains(did.value()) ? States.all() : States.none();
                case "read" -> after.and(States.only(did.value()));
                case "miss" -> after.and(States.allBut(did.value()));
                default -> after.contains(did.next()) ? States.only(did.value()) : States.none();
            };
        }
    }

    private record Text() implements ReversibleModel<String, Did> {
        @Override
        public String initial() {
            return "";
        }

        @Override
        public Optional<String> step(String text, Did did) {
            return switch (did.f()) {
                case "put" -> Optional.of(did.value());
                case "append" -> Optional.of(text + did.value());
                default -> text.equals(did.value()) ? Optional.of(text) : Optional.empty();
            };
        }

        @Override
        public boolean isReadOnly(Did did) {
            return did.f().equals("get");
        }

        @Override
        public States<String> before(Did did, States<String> after) {
            return switch (did.f()) {
                case "put" -> after.contains(did.value()) ? States.all() : States.none();
                case "append" ->
                    after.before(text -> text.endsWith(did.value())
                            ? List.of(text.substring(
                                    0, text.length() - did.value().length()))
                            : List.of());
                default -> after.and(States.only(did.value()));
            };
        }
    }

    private record Did(String f, String value, String next) {}

    private record Begun(String f, String key, String value, int at) {}

    private static Path folder() {
        return Path.of(Objects.requireNonNull(System.getProperty("glomers.porcupine")));
    }

    private static Did etcd(String f, String value, boolean isOk) {
        if (!f.equals("cas")) {
            return new Did(f, value, "");
        }
        String[] values = value.replaceAll("[\\[\\]]", "").split("\\s+", -1);
        return new Did(isOk ? "cas" : "miss", values[0], isOk ? values[1] : "");
    }

    private static List<Call<Did>> etcd(Path file) throws IOException {
        Map<String, Begun> open = new TreeMap<>();
        List<Call<Did>> calls = new ArrayList<>();
        int now = 0;
        for (String line : Files.readAllLines(file)) {
            Matcher op = ETCD.matcher(line);
            if (op.find() && !op.group(2).equals("info")) {
                now++;
                if (op.group(2).equals("invoke")) {
                    open.put(op.group(1), new Begun(op.group(3), "", op.group(4), now));
                    continue;
                }
                Begun begun = Objects.requireNonNull(open.remove(op.group(1)));
                if (!op.group(4).equals(":timed-out")) {
                    Did did = etcd(begun.f(), op.group(4), op.group(2).equals("ok"));
                    calls.add(new Call<>(did, begun.at(), now));
                }
            }
        }
        open.values().stream()
                .filter(begun -> !begun.f().equals("read"))
                .forEach(begun -> calls.add(Call.indeterminate(etcd(begun.f(), begun.value(), true), begun.at())));
        return calls;
    }

    private static Map<String, List<Call<Did>>> store(Path file) throws IOException {
        Map<String, Begun> open = new TreeMap<>();
        Map<String, List<Call<Did>>> calls = new TreeMap<>();
        int now = 0;
        for (String line : Files.readAllLines(file)) {
            Matcher op = STORE.matcher(line);
            if (op.find()) {
                now++;
                String value = Objects.requireNonNullElse(op.group(5), "");
                if (op.group(2).equals("invoke")) {
                    open.put(op.group(1), new Begun(op.group(3), op.group(4), value, now));
                } else {
                    Begun begun = Objects.requireNonNull(open.remove(op.group(1)));
                    Did did = new Did(begun.f(), begun.f().equals("get") ? value : begun.value(), "");
                    calls.computeIfAbsent(begun.key(), key -> new ArrayList<>()).add(new Call<>(did, begun.at(), now));
                }
            }
        }
        return calls;
    }

    @Test
    void theRegistersOfEtcdAreJudgedTheSame() throws IOException {
        for (int i = 0; i <= 102; i++) {
            List<Call<Did>> calls = etcd(folder().resolve(String.format("jepsen/etcd_%03d.log", i)));
            assertEquals(
                    VALID.contains(i) ? Validity.VALID : Validity.INVALID,
                    Linearizability.validity(new Register(), List.of(calls), Effort.DEFAULT),
                    "file " + i);
        }
    }

    @Test
    void theStoresAreJudgedTheSameAndAllTheirKeysAreDecided() throws IOException {
        for (String name : List.of("c01-ok", "c01-bad", "c10-ok", "c10-bad", "c50-ok", "c50-bad")) {
            Map<String, List<Call<Did>>> keys = store(folder().resolve("kv/" + name + ".txt"));
            assertEquals(
                    name.endsWith("ok") ? Validity.VALID : Validity.INVALID,
                    Linearizability.validity(new Text(), keys.values(), Effort.DEFAULT),
                    name);
            Linearizability.checkEach(new Text(), keys, Effort.DEFAULT)
                    .forEach((key, outcome) -> assertEquals(false, outcome instanceof Outcome.Unknown, name + key));
        }
    }
}
