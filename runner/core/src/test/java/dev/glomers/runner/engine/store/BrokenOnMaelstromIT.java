package dev.glomers.runner.engine.store;

import dev.glomers.bench.support.Version;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.Golden;
import dev.glomers.runner.archive.results.CellResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What is read out of the logs that the real Maelstrom 0.2.4 left of nodes with one fault each: in stores/broken/,
 * without stacks and without what does not matter here. golden/broken-nodes.md is what a user reads of each.
 */
final class BrokenOnMaelstromIT {
    private static final Path STORES = Path.of("src/test/resources/stores/broken");
    /** In the logs, where the programs lay. */
    private static final String HOME = "HOME";

    @TempDir
    private Path home = Path.of("");

    /** Programs that can't be started are looked at, and are too odd for files of a repository. */
    private static Map<String, byte[]> programs() {
        Map<String, byte[]> programs = new TreeMap<>();
        programs.put("bad-interpreter", bytes("#!/opt/nothing-at-all\nprint(1)\n"));
        programs.put("crlf", bytes("#!/usr/bin/python3\r\nprint(1)\r\n"));
        programs.put("not-executable", bytes("#!/bin/sh\nexit 0\n"));
        programs.put("no-shebang", bytes("print(\"no shebang\")\n"));
        programs.put("crlf-env", bytes("#!/usr/bin/env python3\r\nprint(1)\r\n"));
        return programs;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private CellResult read(String name) throws IOException {
        Path store = STORES.resolve(name);
        Path copy = Files.createDirectories(home.resolve("stores").resolve(name));
        try (Stream<Path> files = Files.walk(store)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = copy.resolve(store.relativize(file).toString());
                Files.createDirectories(target.resolveSibling(""));
                if (file.toString().endsWith(".fressian")) {
                    Files.copy(file, target);
                } else {
                    Files.writeString(target, Files.readString(file).replace(HOME, home.toString()));
                }
            }
        }
        for (Map.Entry<String, byte[]> program : programs().entrySet()) {
            Path file = Files.write(home.resolve(program.getKey()), program.getValue());
            boolean isExecutable = !program.getKey().equals("not-executable");
            if (!file.toFile().setExecutable(isExecutable)) {
                throw new IOException("no right to execute can be set on " + file);
            }
        }
        int exitCode = Integer.parseInt(Files.readString(store.resolve("exit")).strip());
        Optional<Path> read = Optional.of(copy);
        CellResult findings = new StoreReader(read, copy.resolve("console.txt")).read(exitCode);
        return SecondOpinion.isWanted(findings, read) ? SecondOpinion.beside(findings, read) : findings;
    }

    @Test
    void eachMistakeIsExplainedWithItsFix() throws IOException {
        List<String> rows = new ArrayList<>(List.of(
                "# What the runner makes of Maelstrom's log",
                "",
                "Made by BrokenOnMaelstromIT; -Dgolden=write makes it again.",
                "",
                "| node | status | explanation, or warnings of a valid run |",
                "|---|---|---|"));
        try (Stream<Path> folders = Files.list(STORES)) {
            for (Path folder : folders.filter(Files::isDirectory).sorted().toList()) {
                String name = String.valueOf(folder.getFileName());
                CellResult findings = read(name);
                String words = findings.explanation().isEmpty()
                        ? String.join("<br>", CellWarning.texts(findings.warnings()))
                        : findings.explanation();
                rows.add("| %s | %s | %s |"
                        .formatted(
                                name,
                                findings.status().label(),
                                words.replace(home.toString(), HOME)
                                        .replace("(version " + Version.number() + ")", "(version)")
                                        .replace("|", "\\|")
                                        .replace("\n", "<br>")));
            }
        }
        Golden.check("broken-nodes.md", Files.writeString(home.resolve("table.md"), String.join("\n", rows) + "\n"));
    }
}
