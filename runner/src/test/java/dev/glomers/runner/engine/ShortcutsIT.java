package dev.glomers.runner.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Maelstrom skips with docker/shortcuts on its class path. */
@Tag("long")
final class ShortcutsIT {
    /** Says what it would plot, in place of Jepsen. */
    private static final String KAFKA = """
            (ns jepsen.tests.kafka)
            (defn plot-unseen! [test unseen options] (println "unseen"))
            (defn plot-realtime-lag! [test lags options] (println (str (:subdirectory options) "/" (:filename options))))
            """;

    private static final String ANALYSIS = """
            (require '[jepsen.tests.kafka :as kafka])
            (kafka/plot-unseen! {} [] {})
            (doseq [options [{:filename "realtime-lag-key.png"}
                             {:subdirectory "realtime-lag-thread" :filename "1.png"}
                             {:subdirectory "realtime-lag-key" :filename "7.png"}
                             {:subdirectory "realtime-lag-thread-key" :filename "[1 7].png"}]]
              (kafka/plot-realtime-lag! {} [] options))
            """;

    /** The library says what it was asked for. */
    private static final String STORE = """
            (ns byte-streams)
            (defn transfer [source sink & more] (println "searched for" source more))
            (ns jepsen.store.format (:require [byte-streams :as bs]))
            (defn write-header! [file] (bs/transfer "JEPSEN" file {:close? false}))
            (defn copy [file] (bs/transfer "closes" file) (bs/transfer 7 file {:close? false}))
            """;

    private static final String FEW = "/realtime-lag-key.png\nrealtime-lag-thread/1.png\n";

    @TempDir
    private Path folder = Path.of("");

    private void write(String directory, String file, String source) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve(directory)).resolve(file), source);
    }

    private String run(String program, Map<String, String> environment) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        "java",
                        "-XX:TieredStopAtLevel=1",
                        "-Xbootclasspath/a:" + Path.of("../docker/shortcuts").toAbsolutePath(),
                        "-cp",
                        folder + ":" + System.getProperty("java.class.path"),
                        "clojure.main",
                        "-e",
                        program)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), printed);
        return printed;
    }

    @Test
    void plotsOfSingleKeysAreLeftOutUnlessAskedFor() throws Exception {
        write("jepsen/tests", "kafka.clj", KAFKA);

        assertEquals(FEW, run(ANALYSIS, Map.of()));
        assertEquals(
                "unseen\n" + FEW + "realtime-lag-key/7.png\nrealtime-lag-thread-key/[1 7].png\n",
                run(ANALYSIS, Map.of("MAELSTROM_PLOTS", "all")));
    }

    @Test
    void onlyTheHeaderOfTheStoreIsWrittenWithoutTheLibrary() throws Exception {
        write("jepsen/store", "format.clj", STORE);
        String program = """
                (with-open [file (.getChannel (java.io.FileOutputStream. "test.jepsen"))]
                  (jepsen.store.format/write-header! file)
                  (jepsen.store.format/copy file))
                """;

        assertEquals("searched for closes nil\nsearched for 7 ({:close? false})\n", run(program, Map.of()));
        assertEquals("JEPSEN", Files.readString(folder.resolve("test.jepsen")));
    }
}
