package dev.glomers.runner.cli.common;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.Run;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The exit codes of {@code glomers}. Its help and the manual list them with these sentences. */
public enum ExitCode {
    MET(0, "The command succeeded, and everything that it judged has passed."),
    MISSED(
            1,
            "A test failed, a history is invalid, a hunt found a new"
                    + " failure, or a comparison with a threshold found a regression."),
    BAD_INPUT(2, "The command line or an input file is wrong."),
    ENGINE_FAILED(
            3,
            "The engine failed or cannot run on this machine, a file cannot be written, or Glomers"
                    + " had an internal error."),
    NOT_JUDGED(
            4,
            "Something was not decided: a test is undecided or unfinished, a history has no verdict, a hunt left a"
                    + " configuration or a fault untested, a test that should be shrunk does not fail, a bisection"
                    + " left several commits, or a comparison with a threshold lacks results."),
    INTERRUPTED(130, "Ctrl-C stopped the command. The report of a run covers the finished tests."),
    TERMINATED(143, "SIGTERM stopped the command. The report of a run covers the finished tests.");

    private final int code;
    private final String meaning;

    ExitCode(int code, String meaning) {
        this.code = code;
        this.meaning = meaning;
    }

    public int code() {
        return code;
    }

    public static Map<String, String> meanings() {
        Map<String, String> meanings = new LinkedHashMap<>();
        for (ExitCode each : values()) {
            meanings.put(Integer.toString(each.code), each.meaning);
        }
        return meanings;
    }

    /** The constant for the exit code of another {@code glomers}. Any unknown code is a failure of the engine. */
    public static ExitCode of(int code) {
        return Stream.of(values()).filter(each -> each.code == code).findFirst().orElse(ENGINE_FAILED);
    }

    public static ExitCode of(HuntRecord hunt) {
        return of(hunt.verdict().outcome());
    }

    public static ExitCode of(Run run) {
        if (run.cells().stream().anyMatch(CellRecord::hasEngineFailed)) {
            return ENGINE_FAILED;
        }
        return of(run.outcome());
    }

    public static ExitCode of(Outcome outcome) {
        return switch (outcome) {
            case PASSED -> MET;
            case FAILED -> MISSED;
            case UNDECIDED, UNFINISHED -> NOT_JUDGED;
        };
    }
}
