package dev.glomers.runner.archive.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.text.WordTable;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.archive.query.ArchiveIndex.QueryException;
import dev.glomers.runner.archive.query.ArchiveIndex.RowSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.DriverManager;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The index says what the files say, whatever has become of either. */
final class ArchiveIndexIT {
    @TempDir
    private Path folder;

    private final List<String> problems = new ArrayList<>();

    private Archive archive() {
        return Archive.open(folder);
    }

    private Path run(String experiment, SampleCells... cells) {
        return SampleRuns.write(archive(), experiment, "Does it hold?", List.of(cells), cells.length);
    }

    private List<List<@Nullable Object>> ask(String sql) {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        ArchiveIndex.upToDate(archive(), problems::add).query(sql, new RowSink() {
            @Override
            public void columns(List<String> names) {
                assertFalse(names.isEmpty());
            }

            @Override
            public void row(List<@Nullable Object> values) {
                rows.add(values);
            }
        });
        return rows;
    }

    private static List<@Nullable Object> row(@Nullable Object... values) {
        return Arrays.asList(values);
    }

    @Test
    void anArchiveInWhichNoIndexCanBeWrittenStillAnswers() throws IOException {
        run("trial", SampleCells.cell("a"));
        // Permissions would not stop root.
        Files.createDirectory(folder.resolve(ArchiveIndex.FILE));

        assertEquals(List.of(row(1L)), ask("select count(*) from cells"));
    }

    @Test
    void aTimeIsANumberAlsoInAnOldTableAndAQueryMayGiveItsUnit() throws IOException {
        Path run = run(
                "delays",
                Stream.of("5ms", "20", "0.1s")
                        .map(time -> SampleCells.cell("at" + time).with(Map.of("latency", time, "flush", "100ms")))
                        .toArray(SampleCells[]::new));
        Path table = run.resolve("cells.csv");
        for (String csv : List.of(Files.readString(table), CellGroup.table(Archive.read(run)))) {
            assertTrue(csv.contains(",100ms,5,") && csv.contains(",100ms,100,"), csv);
        }
        Files.writeString(table, Files.readString(table).replace(",100ms,5,", ",100ms,5ms,"));
        Files.setLastModifiedTime(table, FileTime.fromMillis(0));

        assertEquals(List.of(row(5L), row(20L), row(100L)), ask("select latency from cells order by latency"));
        for (String condition : List.of(
                "latency > 50 /* not = '5ms' */",
                "latency = '0.1s' and flush = '0.1s'",
                "cells.\"latency\" > '20 ms'",
                "'50ms' < latency",
                "latency in (7, '1s', '100ms')",
                "latency not in ('5ms', '20ms')",
                "latency between '50ms' and '1s'",
                "case latency when '1s' then 0 when '100ms' then 1 end")) {
            assertEquals(List.of(row(100L)), ask("select latency from cells where " + condition), condition);
        }
        for (String condition : List.of("delay = '5ms'", "abs(latency) < '1s'", "stable_latency_p50 < '1s'")) {
            String sql = "select latency as delay from cells where " + condition;
            String reason = assertThrows(ArchiveIndex.QueryException.class, () -> ask(sql))
                    .getMessage();
            assertTrue(String.valueOf(reason).contains("without a unit"), reason);
        }
        assertEquals(List.of(row(1L, "5ms")), ask("select 1 = 1, '5ms'"));
        assertEquals(List.of(row("latency = \"5ms\"")), ask("select 'latency = \"5ms\"'"));
    }

    @Test
    void theTimesOfANodeAreComparedByTheirLength() {
        run(
                "trial",
                Stream.of("never", "100ms", "1s", "20ms")
                        .map(time -> SampleCells.at(Map.of("flush-interval", time)))
                        .toArray(SampleCells[]::new));

        assertEquals(
                List.of(row("20ms"), row("100ms"), row("1s"), row("never")),
                ask("select flush_interval from cells group by 1"));
        assertEquals(List.of(row("20ms")), ask("select flush_interval from cells where flush_interval < '0.1s'"));
    }

    @Test
    void everyCellOfEveryRunIsThereWithItsFigures() {
        Run broadcast = Archive.read(SampleRuns.broadcast(archive()));
        Run suite = Archive.read(SampleRuns.gossipGlomers(archive()));

        List<List<@Nullable Object>> expected = new ArrayList<>();
        for (Run run : List.of(broadcast, suite)) {
            for (CellRecord cell : run.cells()) {
                expected.add(row(
                        run.manifest().experiment(),
                        cell.id(),
                        cell.status().label(),
                        cell.grade().label(),
                        cell.metric(Metric.MSGS_PER_OP),
                        cell.metric(Metric.STABLE_MAX),
                        cell.metric(Metric.OK_FRACTION)));
            }
        }
        assertEquals(
                expected.stream().map(List::toString).sorted().toList(),
                ask("select experiment, cell, status, grade, msgs_per_op, stable_latency_max, ok_fraction from cells")
                        .stream()
                        .map(List::toString)
                        .sorted()
                        .toList());
    }

    @Test
    void aRunIsThereWithWhatItsManifestSays() {
        SampleRuns.gossipGlomers(archive());
        assertEquals(
                List.of(row(
                        "gossip-glomers",
                        "20261123T103000Z",
                        "embedded",
                        "bench 1.0.0",
                        "896a71c0ffee0ddba11decade5eed5c0ded1eaf1",
                        0L,
                        "2026-11-23T10:30:00Z",
                        83.0,
                        8L,
                        6L,
                        1L,
                        1L)),
                ask(
                        "select experiment, run_id, engine, harness, git_commit, git_dirty, started, duration_s, cells, met,"
                                + " missed, not_run from runs"));
    }

    @Test
    void aParameterIsAColumnAndANumberWhereItLooksLikeOne() {
        run("trial", SampleCells.cell("a").with(Map.of("node-count", "5", "strategy", "star")));
        run("trial", SampleCells.cell("b").with(Map.of("node-count", "25", "mood", "=1+1")));

        assertEquals(
                List.of(row("b", 25L, null)), ask("select cell, node_count, strategy from cells where node_count > 9"));
        assertEquals(List.of(row("=1+1")), ask("select mood from cells where mood = '=1+1'"));
    }

    @Test
    void theApostropheForSpreadsheetsIsNotInTheIndex() {
        List<String> flags = List.of("-O2", "'-O2", "=1", "''=1", "\uff1d1", "a;=1", "a; '@b", "it's", "-5");
        run(
                "trial",
                flags.stream()
                        .map(flag -> SampleCells.cell("c" + flags.indexOf(flag)).with(Map.of("flag", flag)))
                        .toArray(SampleCells[]::new));
        assertEquals(
                flags,
                ask("select flag from cells order by cell").stream()
                        .map(row -> String.valueOf(row.get(0)))
                        .toList());
        assertEquals(List.of(row(1L)), ask("select count(*) from cells where flag = '-O2'"));
    }

    @Test
    void namesThatLookLikeNumbersStayApart() {
        run("trial", cellOf("a", "0123"), cellOf("b", "123"), cellOf("c", "1.10"), cellOf("d", "1.1"));
        run("trial", SampleCells.cell("e").with(Map.of("zip", "123")));
        ask("select 1");
        run("trial", SampleCells.cell("f").with(Map.of("zip", "0123")));
        run("trial", SampleCells.cell("g").with(Map.of("zip", "1e5")));

        assertEquals(
                List.of(row("0123", 1L), row("1.1", 1L), row("1.10", 1L), row("123", 1L)),
                ask("select node, count(*) from cells where node is not null group by node order by node"));
        assertEquals(List.of(row("b")), ask("select cell from cells where node = 123"));
        assertEquals(
                List.of(row("0123"), row("123"), row("1e5")),
                ask("select zip from cells where zip is not null order by zip"));
        assertEquals(List.of(row("e")), ask("select cell from cells where zip = 123"));
    }

    private static SampleCells cellOf(String id, String node) {
        return SampleCells.cell(id).with(Map.of("node", node));
    }

    @Test
    void aParameterCalledLikeAColumnOfOursOrAWordOfSqlIsStillThere() {
        run(
                "trial",
                SampleCells.cell("a")
                        .with(Map.of("seed", "7", "status", "odd", "order", "up", "Ü", "1", "msgs.per op", "2")));

        assertEquals(
                List.of(row("valid", "odd", 7L, "up", 2L)),
                ask("select status, param_status, param_seed, \"order\", param_msgs_per_op from cells"));
    }

    @Test
    void newRunsAppearAndRemovedOnesGo() {
        Path first = run("trial", SampleCells.cell("a"));
        assertEquals(List.of(row(1L)), ask("select count(*) from cells"));
        run("trial", SampleCells.cell("a"), SampleCells.cell("b").with(Map.of("latency", "10")));
        assertEquals(List.of(row(3L)), ask("select count(*) from cells"));
        archive().remove(first);
        assertEquals(List.of(row(2L)), ask("select count(*) from cells"));
        assertEquals(List.of(row(1L)), ask("select count(*) from runs"));
        assertEquals(List.of(row("b", 10L)), ask("select cell, latency from cells where latency = 10"));
    }

    @Test
    void aRunThatGoesOnIsSeenAtEachStep() {
        RunWriter writer = archive()
                .startRun(SampleRuns.manifest(
                        "trial",
                        "?",
                        List.of(
                                SampleCells.cell("a").planned(),
                                SampleCells.cell("b").planned())));
        assertEquals(List.of(row("not-run", 2L)), ask("select status, count(*) from cells group by status"));
        writer.writeCell(SampleCells.cell("b").record());
        assertEquals(
                List.of(row("a", "not-run"), row("b", "valid")), ask("select cell, status from cells order by cell"));
        assertEquals(List.of(row((Object) null)), ask("select ended from runs"));
        writer.finish(SampleCells.START.plusSeconds(5));
        assertEquals(List.of(row(5.0, 1L)), ask("select duration_s, not_run from runs"));
    }

    @Test
    void aTableThatIsGoneOrDamagedIsReadFromTheCells() throws IOException {
        Path run = SampleRuns.broadcast(archive());
        String all = "select cell, status, msgs_per_op, warnings is null from cells order by cell";
        List<List<@Nullable Object>> before = ask(all);

        for (String damage : List.of("", "x", "a,b\r\n1,2\r\n", "\u0000")) {
            Files.writeString(run.resolve("cells.csv"), damage);
            assertEquals(before, ask(all), damage);
        }
        Files.delete(run.resolve("cells.csv"));
        assertEquals(before, ask(all));
        assertEquals(32, before.size());
    }

    @Test
    void aTableThatASpreadsheetSavedIsReadFromTheCells() throws IOException {
        Path run = SampleRuns.broadcast(archive());
        String all = "select cell, status, seed, msgs_per_op, stable_latency_max from cells order by cell";
        List<List<@Nullable Object>> before = ask(all);
        Path file = run.resolve("cells.csv");
        String table = Files.readString(file);
        Map<String, UnaryOperator<String>> ways = Map.of(
                "a byte order mark", text -> "\ufeff" + text,
                "semicolons", text -> text.replace(',', ';'),
                "line ends", text -> text.replace("\r\n", "\n"),
                "thousands", text -> text.replaceAll(",(\\d)(\\d{3}),", ",\"$1,$2\","),
                "decimal commas", text -> text.replaceAll(",(\\d+)\\.(\\d+),", ",\"$1,$2\","),
                "rounded", text -> text.replaceAll("\\.\\d+,", ","));
        for (Map.Entry<String, UnaryOperator<String>> way : ways.entrySet()) {
            String saved = way.getValue().apply(table);
            assertNotEquals(table, saved, way.getKey());
            Files.writeString(file, saved);
            Files.setLastModifiedTime(file, FileTime.from(Instant.now().plusSeconds(60)));
            assertEquals(before, ask(all), way.getKey());
        }
        Files.move(run.resolve("cells"), run.resolve("elsewhere"));
        Files.writeString(file, "\ufeff" + table);
        assertEquals(List.of(), ask(all));
        assertTrue(problems.get(0).contains("cells.csv: is not as Glomers wrote it"), problems::toString);
    }

    @Test
    void aDamagedIndexIsMadeAgain() throws IOException {
        run("trial", SampleCells.cell("a"));
        assertEquals(List.of(row(1L)), ask("select count(*) from cells"));
        Files.writeString(
                folder.resolve(ArchiveIndex.FILE), "not SQLite at all, but long enough to look like a file".repeat(99));
        assertEquals(List.of(row(1L)), ask("select count(*) from cells"));
        Files.delete(folder.resolve(ArchiveIndex.FILE));
        assertEquals(List.of(row(1L)), ask("select count(*) from cells"));
    }

    @Test
    void anIndexOfAnotherFormIsMadeAgain() throws Exception {
        run("trial", SampleCells.cell("a"));
        ask("select 1");
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve(ArchiveIndex.FILE));
                var statement = connection.createStatement()) {
            statement.executeUpdate("drop view cells");
            statement.executeUpdate("drop table run");
            statement.executeUpdate("pragma user_version = 2");
        }
        assertEquals(List.of(row(1L)), ask("select count(*) from cells"));
    }

    @Test
    void aRunThatCantBeReadIsToldAndLeftOut() throws IOException {
        Path broken = run("trial", SampleCells.cell("a"));
        run("whole", SampleCells.cell("a"));
        Files.writeString(broken.resolve("run.json"), "{");

        assertEquals(List.of(row("whole")), ask("select experiment from runs"));
        assertEquals(1, problems.size());
        assertTrue(problems.get(0).startsWith(broken.resolve("run.json") + ": is truncated"), problems.get(0));
    }

    @Test
    void whatANodeWroteIsTextAndNothingElse() {
        run(
                "trial",
                SampleCells.cell("a")
                        .ended(CellStatus.CRASHED, 255, "'); drop table run; --")
                        .warned(SampleRuns.HOSTILE));
        assertEquals(
                List.of(row("'); drop table run; --")), ask("select explanation from cells where status = 'crashed'"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "drop view cells",
                "delete from run",
                "update run set met = 99",
                "create table mine (x)",
                "insert into cell (point) values (1)",
                "attach database 'other.sqlite' as other",
                "vacuum into 'copy.sqlite'",
                "pragma user_version = 5"
            })
    void aQueryOnlyReads(String sql) throws IOException {
        run("trial", SampleCells.cell("a"));
        ask("select 1");
        byte[] before = Files.readAllBytes(folder.resolve(ArchiveIndex.FILE));

        QueryException refusal = assertThrows(QueryException.class, () -> ask(sql));

        assertTrue(refusal.isBadQuery());
        assertEquals(-1, Arrays.mismatch(before, Files.readAllBytes(folder.resolve(ArchiveIndex.FILE))));
        assertFalse(Files.exists(Path.of("copy.sqlite")));
    }

    @Test
    void whatIsWrongWithAQueryIsSaidAsSqliteSaysIt() {
        run("trial", SampleCells.cell("a"));
        QueryException error = assertThrows(QueryException.class, () -> ask("select nonsense from cells"));
        assertEquals("no such column: nonsense", error.getMessage());
        QueryException syntax = assertThrows(QueryException.class, () -> ask("selekt 1"));
        assertEquals("near \"selekt\": syntax error", syntax.getMessage());
    }

    @Test
    void anUnknownNameInDoubleQuotesIsNoText() {
        run("trial", SampleCells.cell("a"));
        QueryException error = assertThrows(QueryException.class, () -> ask("select avg(\"msgs-per-op\") from cells"));
        assertEquals("no such column: msgs-per-op", error.getMessage());
        assertEquals(
                ask("select experiment as [a\"`$1], char(34, 120, 34) as text from cells"),
                ask("select \"experiment\" as \"a\"\"`$1\", '\"x\"' as text /* \"y\" */ from \"cells\" -- \"z"));
    }

    @Test
    void anEmptyArchiveCanBeAsked() {
        assertEquals(List.of(row(0L)), ask("select count(*) from cells"));
        assertEquals(List.of(), ask("select * from runs"));
    }

    @Test
    void everyColumnIsDescribed() throws IOException {
        run("trial", SampleCells.cell("a"));
        String metrics = Stream.of(Metric.values())
                .map(metric -> "`" + metric.label().replaceAll("[-.]", "_") + "`")
                .collect(Collectors.joining());
        String document = WordTable.text(IndexWriter.class, "views.sql") + metrics;
        for (String view : List.of("runs", "cells")) {
            for (List<@Nullable Object> column : ask("select name from pragma_table_info('" + view + "')")) {
                assertTrue(document.contains("`" + column.get(0) + "`"), "The comments of views.sql lack " + column);
            }
        }
        assertNotEquals(0, IndexWriter.version());
    }
}
