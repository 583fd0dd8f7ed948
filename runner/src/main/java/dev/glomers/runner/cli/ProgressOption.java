package dev.glomers.runner.cli;

import dev.glomers.bench.spelling.ShellWords;
import dev.glomers.checkers.advice.Cut;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.run.RunEvent;
import dev.glomers.runner.run.RunEvent.CellEnded;
import dev.glomers.runner.run.Timing;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import me.tongfei.progressbar.ProgressBar;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

final class ProgressOption {
    @Option(
            names = "--log-format",
            paramLabel = "FORMAT",
            description = "The format of the progress output: ${COMPLETION-CANDIDATES}. json prints only JSON, with an "
                    + "object on a line for each event. Default: ${DEFAULT-VALUE}.")
    private FormatOption.Format format = FormatOption.Format.text;

    @Option(names = "--verbose", description = "Also print the command and the folder of each cell.")
    private boolean verbose;

    /** Whether a program reads the output. */
    boolean isJson() {
        return format == FormatOption.Format.json;
    }

    /** Shows the events of a run. Called by several threads, one call at a time. */
    interface Progress extends Consumer<RunEvent>, AutoCloseable {
        /** No more cells will end. */
        @Override
        default void close() {}
    }

    /** @param estimates how long each cell should take, by id */
    Progress of(Map<String, Duration> estimates, Terminal terminal, PrintWriter out) {
        return isJson()
                ? new JsonProgress(out)
                : terminal.isInteractive() && !verbose
                        ? new BarProgress(estimates)
                        : new PlainProgress(terminal.out(), estimates.size(), verbose, new AtomicInteger());
    }

    private record JsonProgress(PrintWriter out) implements Progress {
        @Override
        public void accept(RunEvent event) {
            ObjectNode line = ArchiveAsJson.MAPPER.createObjectNode();
            line.put("event", event.event());
            line.put("time", Instant.now().toString());
            ObjectNode keys = ArchiveAsJson.MAPPER.valueToTree(event);
            line.setAll(keys);
            out.println(ArchiveAsJson.MAPPER.writeValueAsString(line));
        }
    }

    /** {@code 3d: trying again after try 1 because other programs used 2.3 of 4 cores} */
    static String retry(CellEnded cell) {
        return "%s: trying again after try %s because %s".formatted(cell.shown(), cell.tries(), cell.retryReason());
    }

    private record PlainProgress(PrintWriter out, int total, boolean isVerbose, AtomicInteger done)
            implements Progress {
        @Override
        public void accept(RunEvent event) {
            if (event instanceof RunEvent.BuildBegan build) {
                print("Building " + build.node() + ": " + build.build());
            } else if (event instanceof RunEvent.BuildEnded build) {
                print(build.node()
                        + (build.built()
                                ? ": built in " + Timing.show(build.durationS())
                                : ": not built: " + build.explanation() + "; read " + build.read()));
            } else if (event instanceof RunEvent.CellBegan cell && isVerbose) {
                print(cell.shown() + ": " + ShellWords.join(cell.argv()));
                print(cell.shown() + ": files in " + cell.folder());
            } else if (event instanceof CellEnded cell) {
                String read = cell.read() == null ? "" : "; read " + cell.read();
                print((cell.retryReason().isEmpty() ? result(cell) : retry(cell)) + read);
            }
        }

        private void print(String line) {
            out.println(Terminal.printable(line));
        }

        private String result(CellEnded cell) {
            String missed = switch (cell.grade()) {
                case MISSED -> ", expectations missed";
                case DISTURBED -> ", not judged because the machine was busy";
                case MET, NONE -> "";
            };
            return "[%s/%s] %s: %s in %s%s"
                    .formatted(
                            done.incrementAndGet(),
                            total,
                            cell.shown(),
                            cell.status().label(),
                            Timing.show(cell.durationS()),
                            missed);
        }
    }

    /** Moves also while a cell runs. The time left follows from estimates, because a cell can take a hundred times as long as another. */
    private static final class BarProgress implements Progress {
        private static final String BUILD = "";
        private static final int LABEL_WIDTH = 32;
        private static final int UPDATE_MILLIS = 500;
        private static final int STEPS_OF_CELL = 100;

        private final ProgressBar bar;
        private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
        private final Map<String, Duration> estimates;
        private final Map<String, Running> running = new LinkedHashMap<>();
        private final long totalMillis;
        private long doneMillis;
        private int done;
        private int missed;

        /** @param estimateMillis infinite for a build, which does not count */
        private record Running(String name, long startNanos, double estimateMillis) {
            /** How much of it is probably done, from 0 to 1. */
            double share() {
                return Math.min(1, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos) / estimateMillis);
            }
        }

        /** @param estimates how long each cell should take, by id */
        BarProgress(Map<String, Duration> estimates) {
            this.estimates = estimates;
            this.totalMillis =
                    estimates.values().stream().mapToLong(Duration::toMillis).sum();
            this.bar = BarLine.bar("cells", estimates.size() * STEPS_OF_CELL, true)
                    .setUnit("", STEPS_OF_CELL)
                    .hideEta()
                    .build();
            var unused = clock.scheduleWithFixedDelay(this::show, UPDATE_MILLIS, UPDATE_MILLIS, TimeUnit.MILLISECONDS);
        }

        @Override
        public synchronized void accept(RunEvent event) {
            if (event instanceof RunEvent.BuildBegan build) {
                begin(BUILD, "building " + build.node(), Double.POSITIVE_INFINITY);
            } else if (event instanceof RunEvent.BuildEnded) {
                running.remove(BUILD);
            } else if (event instanceof RunEvent.CellBegan cell) {
                begin(cell.cell(), cell.shown(), Math.max(1, estimateMillis(cell.cell())));
            } else if (event instanceof CellEnded cell && cell.retryReason().isEmpty()) {
                running.remove(cell.cell());
                missed += cell.grade() == Grade.MISSED ? 1 : 0;
                doneMillis += estimateMillis(cell.cell());
                done++;
            } else if (event instanceof CellEnded cell) {
                // The library draws the bar again below this line.
                System.err.println(BarLine.CLEAR_LINE + Terminal.printable(retry(cell)));
            }
            show();
        }

        private void begin(String id, String name, double estimateMillis) {
            running.put(id, new Running(Terminal.printable(name), System.nanoTime(), estimateMillis));
        }

        private long estimateMillis(String cell) {
            return estimates.getOrDefault(cell, Duration.ZERO).toMillis();
        }

        private synchronized void show() {
            double begun = running.values().stream().mapToDouble(Running::share).sum();
            bar.stepTo((long) (STEPS_OF_CELL * (done + Math.min(begun, 1 - 1.0 / STEPS_OF_CELL))));
            String first =
                    running.values().stream().map(Running::name).findFirst().orElse("");
            String others = running.size() > 1 ? " and " + (running.size() - 1) + " more" : "";
            bar.setExtraMessage(
                    (missed == 0 ? "" : missed + " missed, ") + timeLeft() + Cut.at(first, LABEL_WIDTH) + others);
        }

        private String timeLeft() {
            if (doneMillis == 0) {
                return "";
            }
            long millis = bar.getTotalElapsed().toMillis() * (totalMillis - doneMillis) / doneMillis;
            return "about " + Timing.show(Duration.ofMillis(millis)) + " left, ";
        }

        @Override
        public void close() {
            clock.shutdownNow();
            bar.close();
        }
    }
}
