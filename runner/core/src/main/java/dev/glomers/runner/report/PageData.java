package dev.glomers.runner.report;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.EngineNames;
import dev.glomers.runner.archive.HarnessKind;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.PackedCells;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.TrimmedCell;
import dev.glomers.runner.report.analysis.Parameter;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.command.RerunCommands;
import dev.glomers.runner.report.command.TestHints;
import dev.glomers.runner.report.format.CheckedExpectation;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.StatusMark;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** The run as JSON for the scripts, by column. Repeated words are indexes, so that 1,000 cells stay small. */
record PageData(Variation variation, CellAddresses addresses, int longestText, Map<String, Integer> words) {
    private static final JsonMapper MAPPER = JsonMapper.builder().build();
    /** The limit for all explanations and warnings together. With more cells, each text is cut shorter. */
    private static final int ROOM_FOR_TEXT = 240_000;

    private static final int MAX_TEXT_LENGTH = 1_500;
    private static final int SHORTEST_TEXT = 120;
    private static final int WARNINGS_SHOWN = 5;

    private record Column(String name, String words, String unit, String suffix, String help) {}

    private record Mark(String name, String sign, String meaning) {}

    static String of(Variation variation, CellAddresses addresses) {
        long texts = variation.cells().stream()
                .mapToLong(cell ->
                        cell.otherWarnings().size() + (cell.explanation().isEmpty() ? 0 : 1))
                .sum();
        int longest = (int) Math.max(SHORTEST_TEXT, Math.min(MAX_TEXT_LENGTH, ROOM_FOR_TEXT / Math.max(1, texts)));
        return json(new PageData(variation, addresses, longest, new LinkedHashMap<>()).tree());
    }

    /** Escapes characters that would end the script element or start a comment. */
    static String json(Object data) {
        return MAPPER.writeValueAsString(data)
                .replace("<", "\\u003c")
                .replace(">", "\\u003e")
                .replace("&", "\\u0026")
                .replace("\u2028", "\\u2028")
                .replace("\u2029", "\\u2029");
    }

    private Map<String, Object> tree() {
        List<Parameter> parameters = new ArrayList<>(variation.varying());
        parameters.addAll(variation.fixed());
        List<Metric> metrics = Arrays.stream(Metric.values())
                .filter(metric -> variation.cells().stream().anyMatch(cell -> cell.metric(metric) != null))
                .toList();
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("parameters", parameters);
        tree.put("metrics", metrics.stream().map(PageData::column).toList());
        Stream<StatusMark> marks = Arrays.stream(StatusMark.values());
        tree.put(
                "marks",
                marks.map(it -> new Mark(it.label(), it.sign(), it.meaning())).toList());
        tree.put(
                "statuses",
                Arrays.stream(CellStatus.values()).map(CellStatus::label).toList());
        tree.put("cells", columns(parameters, metrics));
        tree.put("whereToRun", TestHints.whereToRun());
        tree.put("aboutSeeds", RerunCommands.aboutSeeds(variation.run().manifest()));
        tree.put("words", words.keySet());
        return tree;
    }

    private static Column column(Metric metric) {
        return new Column(
                metric.label(),
                metric.words(),
                metric.unit().name().toLowerCase(Locale.ROOT),
                metric.unit().suffix(),
                metric.help().replace("`", ""));
    }

    private Map<String, Object> columns(List<Parameter> parameters, List<Metric> metrics) {

        Map<String, Object> columns = new LinkedHashMap<>();
        columns.put("id", each(CellRecord::id));
        columns.put("name", each(cell -> word(cell.name())));
        columns.put("label", each(variation::label));
        columns.put("page", each(cell -> addresses.hasPage(cell) ? 1 : 0));
        columns.put("mark", each(cell -> StatusMark.of(cell).ordinal()));
        columns.put("status", each(cell -> cell.status().ordinal()));
        columns.put("outcome", each(cell -> word(cell.outcome().label())));
        columns.put(
                "values",
                parameters.stream()
                        .map(parameter -> each(cell -> parameter.values().indexOf(parameter.of(cell))))
                        .toList());
        columns.put("figures", metrics.stream().map(this::measurements).toList());
        columns.put("expectations", each(this::expectations));
        columns.put(
                "seconds",
                each(cell -> cell.measuredDuration()
                        .map(time -> time.toMillis() / 1000.0)
                        .orElse(null)));
        // As text, since a number in JavaScript has fewer digits than a seed.
        columns.put("seed", each(cell -> Objects.toString(cell.seed(), null)));
        columns.put("reusedFrom", each(cell -> word(Objects.requireNonNullElse(cell.reusedFrom(), ""))));
        columns.put("exitCode", each(CellRecord::exitCode));
        columns.put("engine", each(cell -> word(EngineNames.shown(cell.engine(), cell.harness()))));
        columns.put("harness", each(cell -> word(HarnessKind.shown(cell.harness()))));
        columns.put("commands", each(this::commands));
        columns.put("replay", each(this::replay));
        columns.put("explanation", each(cell -> SafeText.at(cell.explanation(), longestText)));
        columns.put("warnings", each(this::warnings));
        columns.put("files", each(cell -> files(cell).stream().map(this::word).toList()));
        return columns;
    }

    private List<@Nullable Object> each(Function<CellRecord, @Nullable Object> column) {
        List<@Nullable Object> values = new ArrayList<>();
        variation.cells().forEach(cell -> values.add(column.apply(cell)));
        return values;
    }

    /** The words of the command that repeats the test where it ran, and of the one that does so without an experiment. */
    private List<List<Integer>> commands(CellRecord cell) {
        Run run = variation.run();
        return RerunCommands.of(cell, run.manifest(), run.directory()).stream()
                .limit(1)
                .flatMap(way -> Stream.of(way.glomers(), way.harness()))
                .map(command ->
                        Stream.of(command.split(" ", -1)).map(this::word).toList())
                .toList();
    }

    /** Whole numbers have no {@code .0}. */
    private List<@Nullable Object> measurements(Metric metric) {
        return each(cell -> {
            Double measurement = cell.metric(metric);
            if (measurement != null && measurement == Math.rint(measurement) && Math.abs(measurement) < 1e15) {
                return measurement.longValue();
            }
            return measurement;
        });
    }

    /** Metric, expected, found, distance, and 1 if it is met. */
    private List<List<Integer>> expectations(CellRecord cell) {
        return cell.expectations().stream()
                .map(expectation -> CheckedExpectation.of(cell, expectation))
                .map(it -> List.of(
                        word(it.metric()),
                        word(it.expected()),
                        word(it.found()),
                        word(it.distance()),
                        it.met() ? 1 : 0))
                .toList();
    }

    private List<String> warnings(CellRecord cell) {
        List<CellWarning> all = cell.otherWarnings();
        List<String> shown = new ArrayList<>();
        all.stream().limit(WARNINGS_SHOWN).forEach(warning -> shown.add(SafeText.at(warning.text(), longestText)));
        if (all.size() > WARNINGS_SHOWN) {
            shown.add("and %s more in cell.json".formatted(all.size() - WARNINGS_SHOWN));
        }
        return shown;
    }

    /** Empty unless the test lacks its pictures. */
    private String replay(CellRecord cell) {
        Path directory = Archive.cellFolder(variation.run().directory(), cell.id());
        return TrimmedCell.isAt(directory) ? TestHints.replay(directory) : "";
    }

    private List<String> files(CellRecord cell) {
        if (!addresses.hasPages()) {
            return List.of();
        }
        Path directory = Archive.cellFolder(variation.run().directory(), cell.id());
        return Stream.concat(CellFiles.in(directory).stream(), PackedCells.names(directory).stream())
                .distinct()
                .filter(name -> !name.startsWith("."))
                .limit(20)
                .toList();
    }

    private Integer word(String word) {
        return words.computeIfAbsent(word, unseen -> words.size());
    }
}
