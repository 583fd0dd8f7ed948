package dev.glomers.runner.archive;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.glomers.bench.support.PrivateChecksums;
import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.checkers.text.Cut;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Where a run's results come from: {@code run.json}.
 *
 * @param runId the name of the run's directory: its start, {@code 20261123T103000Z}, with {@code -2} and so on if that
 *     name was taken
 * @param source the text of the experiment file
 * @param engine {@link #IMPORTED} if another program ran the cells
 * @param engineReason why this engine was chosen, and the clock: {@code asked for, in virtual time}
 * @param clock the clock of the tests; null if it is unknown
 * @param experimentWarnings the warnings about the experiment file, as the terminal showed them
 * @param provenance other facts by name: {@code git-commit}, {@code git-dirty}, {@code image-digest},
 *     {@code node-jar-sha256}, {@code glomers-jar-sha256}, {@code node my-node-sha256}, {@code jdk} (of the nodes),
 *     {@code maelstrom-patch}, {@code os}, {@code cpu}, {@code cores}, and the {@link RunInputs}
 * @param shard null if the run has all cells
 * @param end null while the run is incomplete
 */
public record RunManifest(
        String experiment,
        String runId,
        String question,
        String source,
        String engine,
        String engineReason,
        String harness,
        SortedMap<String, String> provenance,
        long seed,
        List<String> argv,
        List<PlannedCell> plan,
        @Nullable Shard shard,
        Instant start,
        @Nullable Instant end,
        List<Resumption> resumptions,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable RunClock clock,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> experimentWarnings) {
    /** The engine of imported stores. */
    public static final String IMPORTED = "imported";

    /** The fact that lists the faults which our patch has added to the run's Maelstrom, with commas between them. */
    public static final String ADDED_FAULTS = "maelstrom-patch-faults";

    /** The fact that names the directory in which the run was started. */
    public static final String FOLDER = "folder";

    /** After {@code node NAME}, the fact with the subject of the node's commit. */
    public static final String SUBJECT = "-subject";

    /** The fact with the version of Glomers. Up to version 1.5, runs did not record it. */
    public static final String VERSION = "glomers-version";

    /** The fact that is present if the nodes are submissions, which the experiment has found in directories. */
    public static final String SUBMISSIONS = "submissions";

    private static final List<Metric> MACHINE_SPEED = List.of(
            Metric.OPS,
            Metric.OK_COUNT,
            Metric.OPS_MADE,
            Metric.THROUGHPUT,
            Metric.OP_P50,
            Metric.OP_P95,
            Metric.OP_P99,
            Metric.OP_MAX,
            Metric.CPU_PER_OP);

    public RunManifest {
        DirectoryName.check("experiment", experiment);
        DirectoryName.check("run id", runId);
        Objects.requireNonNull(start);
        provenance = Collections.unmodifiableSortedMap(new TreeMap<>(provenance));
        argv = List.copyOf(argv);
        plan = List.copyOf(plan);
        resumptions = List.copyOf(resumptions);
        experimentWarnings = List.copyOf(experimentWarnings);
        Set<String> ids = new TreeSet<>();
        for (PlannedCell cell : plan) {
            if (!ids.add(cell.id())) {
                throw new IllegalArgumentException("two tests have the id " + cell.id());
            }
        }
    }

    /** The same run with its clock. An unknown clock is not recorded. */
    public RunManifest withClock(RunClock known) {
        return copy(this, set(RunManifest::clock).toNullable(known == RunClock.UNKNOWN ? null : known));
    }

    /** What the experiment asks the report of this case to compare. The name is empty if there are no cases. */
    public ReportChoice reportOf(String caseName) {
        return plan.stream()
                .filter(cell -> cell.name().equals(caseName))
                .findFirst()
                .map(PlannedCell::report)
                .orElse(ReportChoice.NONE);
    }

    public Set<String> plannedIds() {
        return plan.stream().map(PlannedCell::id).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /**
     * The directory in which the run was started. If only the run's published files are here, that is the working directory.
     * Empty if the run does not record it.
     */
    public Optional<Path> folder() {
        return Optional.ofNullable(provenance.get(FOLDER)).map(RunInputs::absolute);
    }

    /** Makes paths relative to the {@link #folder}. */
    public PrivatePaths privatePaths() {
        return folder().map(PrivatePaths::around).orElseGet(PrivatePaths::here);
    }

    /**
     * The paths for the pages of this run, in this directory. If that is in the project, their commands start there, wherever
     * the pages are written. The way from another directory to the project would tell where the project is.
     */
    public PrivatePaths pathsOfPages(Path directory) {
        return folder().filter(directory.toAbsolutePath().normalize()::startsWith)
                        .isPresent()
                ? privatePaths()
                : PrivatePaths.here();
    }

    /** The {@link #source} for a page. */
    public String publishedSource() {
        return PrivateChecksums.published(source);
    }

    /** Whether the run records a command line that can continue it. */
    public boolean canRepeatCommand() {
        return argv.indexOf("run") == 0 && RunInputs.in(provenance).isPresent();
    }

    /** Whether that command line can also add repeats. They would change how the tests divide into shards. */
    public boolean canGrow() {
        return canRepeatCommand() && shard == null;
    }

    /** The published results to show beside a cell. Virtual time says nothing about the speed of a real machine. */
    public List<PublishedRecord> comparableRecords(PlannedCell cell) {
        boolean isVirtual = RunClock.of(this) == RunClock.VIRTUAL;
        return cell.records().stream()
                .filter(record -> !isVirtual
                        || Metric.of(record.metric())
                                .filter(MACHINE_SPEED::contains)
                                .isEmpty())
                .toList();
    }

    RunManifest withRunId(String freeRunId) {
        return copy(this, set(RunManifest::runId).to(freeRunId));
    }

    /** Sets the end. It is never before the start, even if the clock was set back. */
    RunManifest withEnd(Instant newEnd) {
        return copy(this, set(RunManifest::end).to(newEnd.isBefore(start) ? start : newEnd));
    }

    RunManifest withResumption(Resumption resumption) {
        List<Resumption> all = new ArrayList<>(resumptions);
        all.add(resumption);
        return copy(
                this,
                set(RunManifest::end).toNullable(null),
                set(RunManifest::resumptions).to(all));
    }

    RunManifest withPlan(List<PlannedCell> newPlan) {
        return copy(this, set(RunManifest::plan).to(newPlan));
    }

    RunManifest withProvenance(SortedMap<String, String> facts) {
        SortedMap<String, String> all = new TreeMap<>(provenance);
        all.putAll(facts);
        return copy(this, set(RunManifest::provenance).to(all));
    }

    static void compare(String what, Object there, Object here, List<String> differences) {
        if (!there.equals(here)) {
            differences.add(
                    "%s: there %s, here %s".formatted(what, Cut.at(there.toString(), 20), Cut.at(here.toString(), 20)));
        }
    }

    /** A part of an experiment's cells, from 1, for one of several machines, and the ids of all cells. */
    public record Shard(int index, int count, List<String> whole) {
        public Shard {
            if (index < 1 || index > count) {
                throw new IllegalArgumentException(
                        "shard %s of %s: expected one from 1 to %s".formatted(index, count, count));
            }
            whole = List.copyOf(whole);
        }

        public String label() {
            return index + "/" + count;
        }

        static String label(@Nullable Shard shard) {
            return shard == null ? "none" : shard.label();
        }
    }

    public record Resumption(Instant at, List<String> argv) {
        public Resumption {
            argv = List.copyOf(argv);
        }
    }

    /**
     * A planned cell, by which an interrupted run knows what is missing.
     *
     * @param records the results that others have published
     * @param report null if the cell's case has no key {@code report}
     */
    public record PlannedCell(
            String id,
            String name,
            SortedMap<String, String> parameters,
            List<PublishedRecord> records,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            ReportChoice report) {
        public PlannedCell {
            DirectoryName.check("test id", id);
            parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
            records = List.copyOf(records);
        }

        public PlannedCell(
                String id, String name, SortedMap<String, String> parameters, List<PublishedRecord> records) {
            this(id, name, parameters, records, null);
        }

        public String readableId() {
            return DirectoryName.readable(id, name, parameters);
        }
    }

    /** What {@code teivah/gossip-glomers} published, in the metric's unit. The note and the source may be empty. */
    public record PublishedRecord(String metric, double value, String by, String note, String source) {
        public PublishedRecord {
            Objects.requireNonNull(metric);
            Objects.requireNonNull(by);
            Objects.requireNonNull(note);
            if (!source.isEmpty() && !source.startsWith("https://")) {
                throw new IllegalArgumentException("the source of a record is " + source + ", not an https address");
            }
        }
    }

    /**
     * The directory of a run or a hunt: its time and 1, or more if the name was taken; or another name and 0. Newer ids
     * are greater.
     */
    record RunId(String time, int number) implements Comparable<RunId> {
        private static final DateTimeFormatter TIME =
                DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
        private static final Pattern TIMED = Pattern.compile("(?:hunt-)?(\\d{8}T\\d{6}Z)(?:-(\\d{1,9}))?");
        private static final Comparator<RunId> ORDER =
                Comparator.comparing(RunId::time).thenComparingInt(RunId::number);

        static RunId of(Path directory) {
            String name = String.valueOf(directory.getFileName());
            Matcher timed = TIMED.matcher(name);
            return timed.matches()
                    ? new RunId(timed.group(1), timed.group(2) == null ? 1 : Integer.parseInt(timed.group(2)))
                    : new RunId(name, 0);
        }

        static String at(Instant start) {
            return TIME.format(start);
        }

        @Override
        public int compareTo(RunId other) {
            return ORDER.compare(this, other);
        }
    }
}
