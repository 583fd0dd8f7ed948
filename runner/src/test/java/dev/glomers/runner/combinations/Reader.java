package dev.glomers.runner.combinations;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Whatever tells a user or a script that a run has passed. Each reads every outcome, so this is no dimension to generate. */
enum Reader {
    /** That of {@code run}, or of {@code merge}. */
    EXIT_CODE {
        @Override
        boolean seesPass(Outcome outcome, Path base, Glomers glomers) {
            return outcome.exitCode() == 0;
        }
    },
    /** The last screen, in its form for programs. */
    LAST_EVENT {
        @Override
        boolean reads(Outcome outcome) {
            return outcome.command().equals("run");
        }

        @Override
        boolean seesPass(Outcome outcome, Path base, Glomers glomers) {
            return outcome.events()
                    .named("run-ended")
                    .anyMatch(end -> !end.path("stopped").asBoolean()
                            && end.path("met").asInt() == outcome.events().planned());
        }
    },
    JUNIT {
        private static final Pattern NO_PASS = Pattern.compile("<(failure|error|skipped)\\b");

        @Override
        boolean seesPass(Outcome outcome, Path base, Glomers glomers) throws IOException {
            Path file = outcome.junit();
            String report = Files.exists(file) ? Files.readString(file) : "";
            return report.contains("<testcase") && !NO_PASS.matcher(report).find();
        }
    },
    /** A test that has not run may have no row. */
    CSV {
        @Override
        boolean seesPass(Outcome outcome, Path base, Glomers glomers) throws IOException {
            JsonNode manifest =
                    new ObjectMapper().readTree(outcome.run().orElseThrow().resolve("run.json"));
            return outcome.rows().stream().filter(Reader::hasPassed).count()
                    == manifest.path("plan").size();
        }
    },
    LIST {
        @Override
        boolean seesPass(Outcome outcome, Path base, Glomers glomers) throws IOException, InterruptedException {
            String output =
                    glomers.ask(outcome.archive(), "list", "--format", "json").output();
            JsonNode run = new ObjectMapper().readTree(output).path(0);
            return run.path("state").asString().equals("ended")
                    && run.path("met").equals(run.path("planned"));
        }
    },
    COMPARE {
        @Override
        boolean seesPass(Outcome outcome, Path base, Glomers glomers) throws IOException, InterruptedException {
            String run = outcome.run().orElseThrow().toString();
            return glomers.ask(outcome.archive(), "compare", base.toString(), run, "--threshold", "5%")
                            .exitCode()
                    == 0;
        }
    },
    BASELINE {
        /** The manual lets a base have failures, since a comparison looks for new ones. */
        @Override
        boolean mayAcceptFailures() {
            return true;
        }

        @Override
        boolean seesPass(Outcome outcome, Path base, Glomers glomers) throws IOException, InterruptedException {
            return glomers.ask(
                                    outcome.archive(),
                                    "baseline",
                                    "set",
                                    outcome.run().orElseThrow().toString())
                            .exitCode()
                    == 0;
        }
    };

    /** @param base a whole run of the sound node */
    abstract boolean seesPass(Outcome outcome, Path base, Glomers glomers) throws IOException, InterruptedException;

    /** A command that has stored no run leaves only its exit code. */
    boolean reads(Outcome outcome) throws IOException {
        return this == EXIT_CODE || outcome.run().isPresent();
    }

    /** Whether it judges only that a run is finished. */
    boolean mayAcceptFailures() {
        return false;
    }

    static boolean hasPassed(Map<String, String> row) {
        return "passed".equals(row.get("outcome"));
    }
}
