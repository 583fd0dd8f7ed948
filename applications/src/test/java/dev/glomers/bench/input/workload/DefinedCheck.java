package dev.glomers.bench.input.workload;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Judges a history that is written as text with a check of a user's workload.
 *
 * <p>Ops run one after another, a second apart, and are separated by semicolons: {@code 0 write 3; 1 read => 3}. Each
 * has a process, a request, the value that was sent, and the result after {@code =>}, both in EDN. An exclamation mark
 * after the request marks a final op. A last word {@code fail}, {@code info} or {@code absent} (the error
 * key-does-not-exist) says how an op ended that was not ok.
 */
final class DefinedCheck {
    private static final Pattern OP =
            Pattern.compile("(\\d+) ([a-z]+)(!?) ?(.*?)(?: ?=> (.*?))?(?: ?(?<= )(fail|info|absent))?");
    private static final long HALF_A_SECOND_NANOS = 500_000_000;

    private final Checker checker;
    private final History history;

    /** @param check the YAML below {@code check}; if it begins with {@code keyed}, the workload has keys */
    DefinedCheck(Path directory, String check, String ops) throws IOException {
        history = history(ops);
        StringBuilder yaml = new StringBuilder("workload:\n");
        yaml.append(check.startsWith("keyed ") ? "  keys: 2\n" : "").append("  requests:\n");
        history.clientOps().map(Op::f).distinct().forEach(name -> {
            String reply = name.equals("acquire") ? ", reply: {token: any}" : "";
            yaml.append("    %1$s: {send: {type: %1$s}, read-only: %2$s%3$s}\n"
                    .formatted(name, name.equals("read"), reply));
        });
        yaml.append("  check: ").append(check.replaceFirst("^keyed ", ""));
        Path file = Files.writeString(Files.createTempFile(directory, "workload", ".yaml"), yaml);
        checker = WorkloadLoader.find(file.toString(), directory)
                .create(WorkloadOptions.forChecker(List.of("strict-serializable"), false))
                .checker();
    }

    Verdict verdict() {
        return checker.check(history);
    }

    Verdict verdictOfScenario() {
        return checker.ofScenario().check(history);
    }

    private static History history(String text) {
        List<Op> ops = new ArrayList<>();
        for (String each : text.split(";", -1)) {
            Matcher op = OP.matcher(each.strip());
            assertTrue(op.matches(), each);
            String end = op.group(6) == null ? "ok" : op.group(6);
            Object sent = op.group(4).isBlank() ? null : Edn.read(op.group(4));
            Map<Keyword, @Nullable Object> extra = op.group(3).isEmpty() ? Edn.map() : Edn.map("final?", true);
            add(ops, OpType.INVOKE, op, sent, extra);
            Object result = op.group(5) == null ? sent : Edn.read(op.group(5));
            if (end.equals("absent")) {
                extra.putAll(Edn.map("error", List.of(Keyword.of("key-does-not-exist"), "not found")));
            } else if (op.group(2).equals("twice")) {
                extra.putAll(Edn.map("answers", result));
            }
            add(ops, end.equals("ok") ? OpType.OK : end.equals("info") ? OpType.INFO : OpType.FAIL, op, result, extra);
        }
        return new History(ops);
    }

    private static void add(
            List<Op> ops, OpType type, Matcher op, @Nullable Object value, Map<Keyword, @Nullable Object> extra) {
        long timeNanos = (ops.size() + 1) * HALF_A_SECOND_NANOS;
        ops.add(new Op(ops.size(), timeNanos, type, Integer.parseInt(op.group(1)), op.group(2), value, extra));
    }
}
