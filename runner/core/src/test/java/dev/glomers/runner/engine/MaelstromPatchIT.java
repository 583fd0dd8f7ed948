package dev.glomers.runner.engine;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultDefinition;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.sim.EngineRules;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.runner.experiment.ExperimentFiles;
import dev.glomers.runner.experiment.ExperimentReader;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parts of docker/maelstrom-patch that can run without Maelstrom. {@link MaelstromFaultsIT} needs the real one. */
@Tag("long")
final class MaelstromPatchIT {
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
                        "-Xbootclasspath/a:"
                                + Path.of("../../docker/maelstrom-patch").toAbsolutePath(),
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
        assertEquals("", run(ANALYSIS, Map.of("MAELSTROM_PLOTS", "none")));
        assertEquals(
                "unseen\n" + FEW + "realtime-lag-key/7.png\nrealtime-lag-thread-key/[1 7].png\n",
                run(ANALYSIS, Map.of("MAELSTROM_PLOTS", "all")));
    }

    @Test
    void underTheTracerKnossosRacesOnlyIfOneAlgorithmFindsNoLinearization() throws Exception {
        write("knossos", "competition.clj", """
                (ns knossos.wgl)
                (defn analysis [model verdict] {:valid? verdict :analyzer :wgl})
                (ns knossos.competition)
                (defn analysis [model verdict] :raced)
                """);
        String program = "(map #(knossos.competition/analysis nil %) [true false :unknown])";

        String printed = run(program, Map.of("JAVA_TOOL_OPTIONS", "-Dglomers.traced=true"));

        assertTrue(printed.endsWith("({:valid? true} :raced :raced)\n"), printed);
    }

    @Test
    void eachMessageTakesAHopInWhichOnlyOtherSendersOvertakeIt() throws Exception {
        write("jepsen", "core.clj", "(ns jepsen.core) (defn run! [test] test)");
        write("maelstrom", "net.clj", """
                (ns maelstrom.net)
                (defn latency-compare [a b] 0)
                (defn send! [network message] (.add (get-in @network [:queues (:dest message)]) message) network)
                """);
        // The hops take long, so that all messages are under way together on a busy machine, too.
        String program = """
                (require 'glomers.hops)
                (jepsen.core/run! {})
                (let [queue   (java.util.concurrent.LinkedBlockingQueue.)
                      network (atom {:queues {"n0" queue}})
                      sent    (vec (for [number (range 60)] {:src (str "s" (mod number 20)) :dest "n0" :number number}))
                      began   (System/nanoTime)
                      _       (run! #(maelstrom.net/send! network %) sent)
                      earliest (.take queue)
                      waited  (- (System/nanoTime) began)
                      arrived (into [earliest] (repeatedly 59 #(.take queue)))]
                  {:waited (>= waited 200000000), :overtaken (not= sent arrived), :in-order (= (group-by :src sent) (group-by :src arrived))})
                """;
        String rules = "-Dglomers.rules.min-hop-nanos=200000000 -Dglomers.rules.mean-extra-hop-nanos=200000000";

        String printed = run(program, Map.of("JAVA_TOOL_OPTIONS", rules));

        assertTrue(printed.endsWith("{:waited true, :overtaken true, :in-order true}\n"), printed);
    }

    @Test
    void thePatchReadsEachConstantOfTheSimulator() throws Exception {
        String program = """
                (require 'glomers.rules)
                (doseq [[name value] (sort (ns-publics 'glomers.rules))] (println (str "-Dglomers.rules." name "=" @value)))
                """;

        String printed = run(program, Map.of("JAVA_TOOL_OPTIONS", String.join(" ", EngineRules.patchOptions())));

        assertTrue(printed.endsWith("\n" + String.join("\n", EngineRules.patchOptions()) + "\n"), printed);
    }

    @Test
    void partitionsFollowFromTheSeedHoweverOftenJepsenAsksForThem() throws Exception {
        write("jepsen/nemesis", "combined.clj", """
                (ns jepsen.generator (:refer-clojure :exclude [update]))
                (defprotocol Generator (op [this test context]) (update [this test context event]))
                (ns jepsen.nemesis.combined)
                (defn grudge [] (shuffle (range 9)))
                (defn partition-package [options]
                  {:generator (reify jepsen.generator/Generator
                                (op [this _ _] [[(rand 6) (rand-nth (range 1000))] this])
                                (update [this _ _ _] this))})
                """);
        String program = """
                (alias 'gen 'jepsen.generator)
                (alias 'nemesis 'jepsen.nemesis.combined)
                (letfn [(draw [seed questions]
                          (loop [generator (binding [glomers.seeds/*seed* seed]
                                             (:generator (nemesis/partition-package {})))
                                 ops       []
                                 sides     []]
                            (dotimes [_ questions] (rand) (gen/op generator nil nil))
                            (let [[op after] (gen/op (gen/update generator nil nil nil) nil nil)]
                              (if (= 3 (count ops))
                                (into ops sides)
                                (recur after (conj ops op) (conj sides (nemesis/grudge)))))))]
                  {:same (= (draw 7 0) (draw 7 50)) :distinct (count (set (into (draw 7 0) (draw 8 0))))})
                """;

        assertEquals("{:same true, :distinct 12}\n", run(program, Map.of()));
    }

    @Test
    void theFaultsOfTheNetworkHaveValuesThatTheSimulatorCanPlay() throws Exception {
        String program = "(require 'glomers.behaviours) (update-keys glomers.behaviours/values name)";

        Map<?, ?> values = (Map<?, ?>) Objects.requireNonNull(Edn.read(run(program, Map.of())));

        assertEquals(4, values.size());
        values.forEach((name, ofPatch) -> assertEquals(
                FaultDefinition.of(Fault.named((String) name)).forms().stream()
                        // Only episodes and scenarios cut a single link, and only named services are all cut off.
                        .filter(form -> !form.contains(":link") && !form.startsWith("[:all :"))
                        .sorted()
                        .toList(),
                ((List<?>) ofPatch).stream().map(Edn::write).sorted().toList()));
    }

    @ParameterizedTest
    @CsvSource({
        "13, 3, partition",
        "30, 1, kill slow pause loss partition-one-way duplicate partition",
        "5, 10, loss kill"
    })
    void theRegularScheduleIsThatOfTheSimulator(int seconds, int interval, String faults) throws Exception {
        String program = """
                (require '[glomers.schedules :refer [regular-ops]])
                (mapv (juxt :time (comp name :f) :value)
                      (regular-ops {:time-limit %s, :nemesis-interval %s, :nemesis (set (map keyword '[%s]))}))
                """.formatted(seconds, interval, faults);
        String experiment = """
                question: When do the faults come?
                workload: echo
                node: echo
                options: {time-limit: %s, nemesis-interval: %s, nemesis: "%s", nemesis-timing: regular}
                """.formatted(seconds, interval, faults.replace(' ', ','));
        ReadResult read =
                new ExperimentReader(new ExperimentFiles(Path.of("experiments"))).read(Path.of("x.yaml"), experiment);
        TestPlan plan =
                ((ReadResult.Accepted) read).experiment().cells().get(0).test(1).plan();
        History history = Session.run(plan, Optional.empty()).historyOrEmpty();

        assertEquals(
                Operation.ofNemesis(history).stream()
                        .map(Operation::invocation)
                        .map(op -> Arrays.asList(op.timeNanos(), op.f(), op.value()))
                        .map(Edn::write)
                        .toList(),
                ((List<?>) Objects.requireNonNull(Edn.read(run(program, Map.of()))))
                        .stream().map(Edn::write).toList());
    }

    @Test
    void aRandomScheduleIsWorthTestingIfItsFaultSurelyHitsForLongEnough() throws Exception {
        String program = """
                (require '[glomers.schedules :refer [fair-chance?]])
                (for [[fault begin end value seconds] [[:partition :start-partition :stop-partition :one 4]
                                                       [:partition :start-partition :stop-partition :one 3]
                                                       [:loss :start-loss :stop-loss [:minority-third {}] 9]
                                                       [:kill :kill :start :one 1]
                                                       [:kill :kill :start :one 17]]]
                  (fair-chance? fault [{:f begin, :value value, :time 0} {:f end, :time (* seconds 1e9)}]
                                {:nodes [1 2 3], :time-limit 20, :nemesis-interval 10}))
                """;

        assertEquals("(true false false true false)\n", run(program, Map.of()));
    }

    @Test
    void aFaultOfTheNetworkChangesMessagesAsItsParametersSay() throws Exception {
        String program = """
                (require '[glomers.behaviours :refer [arrivals one-way-grudge]])
                (let [random (java.util.Random. 7)
                      sample (fn [fault behaviour]
                               (mapcat (fn [_] (arrivals [0] fault behaviour random (constantly 0))) (range 10000)))]
                  [(Math/round (/ (count (sample :loss {:percent 20})) 1e3))
                   (Math/round (/ (count (sample :duplicate {:percent 20})) 1e3))
                   (Math/round (/ (reduce + (sample :slow {:mean-ms 200 :jitter-ms 40})) 1e11))
                   (one-way-grudge [1 2 3] [:one :inbound])
                   (one-way-grudge [1 2 3] [:majority :outbound])
                   (one-way-grudge [1 2 3] [:minority-third :inbound])])
                """;

        assertEquals(Edn.read("[8 12 20 {1 #{2 3}} {2 #{1}, 3 #{1}} {}]"), Edn.read(run(program, Map.of())));
    }

    @Test
    void aSignalReachesProcessesThatHaveLostTheirParentOrTheirEnvironment() throws Exception {
        needs(Need.LINUX, Need.program("setsid"));
        String program = """
                (require '[glomers.processes :as processes])
                (let [script "(setsid sleep 60 & echo $!); env -i sleep 60 & echo $!; echo $$; wait"
                      start  #(processes/start! % ["/bin/sh" "-c" script] "." nil)
                      pids   #(doall (take 3 (line-seq (clojure.java.io/reader (.getInputStream (:process %))))))
                      state  #(try (second (re-find #"\\) (.)" (slurp (java.io.FileReader. (str "/proc/" % "/stat")))))
                                   (catch java.io.IOException _ "Z"))
                      await  (fn [wanted ids]
                               (some (fn [_] (or (every? #(= wanted (state %)) ids) (Thread/sleep 20))) (range 1000)))
                      [victim other]      (mapv start ["n1" "n10"])
                      [victims others]    (mapv pids [victim other])]
                  (try
                    (vec (for [[signal wanted] [["STOP" "T"] ["CONT" "S"] ["KILL" "Z"]]]
                           (do (processes/signal! victim signal)
                               (and (await wanted victims) (await "S" others)))))
                    (finally (run! #(processes/signal! % "KILL") [victim other]))))
                """;

        assertEquals("[true true true]\n", run(program, Map.of()));
    }

    @Test
    void aReaderEndsAfterTheFirstRoundWithoutALine() throws Exception {
        write("maelstrom", "process.clj", """
                (ns maelstrom.process)
                (defn stdout-thread [lines running? _ last-lines]
                  (loop [rounds 0, [line & more] lines]
                    (if (and @running? (< rounds 1000))
                      (do (some->> line (swap! last-lines conj)) (recur (inc rounds) more))
                      rounds)))
                """);
        String program = """
                (require 'glomers.readers)
                (for [running? [true false]] (maelstrom.process/stdout-thread [:a :a] (atom running?) "n0" (atom [])))
                """;

        assertEquals("(3 0)\n", run(program, Map.of()));
    }

    @Test
    void theCheckNamesEachPartThatDoesNotApply() throws Exception {
        write("jepsen/tests", "kafka.clj", KAFKA.replace("plot-unseen!", "renamed!"));
        write(
                "jepsen/generator",
                "interpreter.clj",
                "(ns jepsen.generator.interpreter) (def ^:const max-pending-interval 1)");

        run("nil", Map.of("JAVA_TOOL_OPTIONS", "-Dglomers.traced=true -Dglomers.patch-problems=problems"));

        String problems = Files.readString(folder.resolve("problems"));
        assertTrue(problems.contains("jepsen.tests.kafka has no plot-unseen!"), problems);
        assertTrue(problems.contains("jepsen.nemesis.combined has no grudge"), problems);
        assertTrue(problems.contains("max-pending-interval is inlined"), problems);
        assertFalse(problems.contains("plot-realtime-lag!"), problems);
    }

    @Test
    void theCheckReportsAJarThatIsNotTheExpectedRelease() throws Exception {
        String problem = "does not identify itself";
        write("META-INF/maven/maelstrom/maelstrom", "pom.properties", "version=0.2.5\n");

        assertTrue(problemsIfExpecting("0.2.4").contains(problem));
        assertFalse(problemsIfExpecting("0.2.5").contains(problem));
        write("META-INF/maven/maelstrom/maelstrom", "pom.properties", "version=0.2.4\n");
        assertFalse(problemsIfExpecting("0.2.4").contains(problem));
    }

    private String problemsIfExpecting(String version) throws Exception {
        run(
                "nil",
                Map.of("JAVA_TOOL_OPTIONS", "-Dglomers.patch-problems=problems -Dglomers.expected-version=" + version));
        return Files.readString(folder.resolve("problems"));
    }

    @Test
    void aLibraryThatTestsDoNotNeedIsLoadedOnceAtItsFirstCall() throws Exception {
        write("META-INF/maven/maelstrom/maelstrom", "pom.properties", "version=0.2.4\n");
        write("jepsen", "web.clj", "(ns jepsen.web) (println :loaded) (defn serve! [port] port)");
        String program = "(require '[jepsen.web :as web]) :required (web/serve! 1) (web/serve! 2)";

        assertEquals(":required\n:loaded\n1\n2\n", run(program, Map.of()));
    }

    @Test
    void aNamespaceGetsTheSameNamesFromTheShortcutAsFromClojure() throws Exception {
        write("META-INF/maven/maelstrom/maelstrom", "pom.properties", "version=0.2.4\n");
        // Clojure's own functions call the original refer, so "use" shows what it would do.
        String program = """
                (letfn [(names [refer filters]
                          (remove-ns 'fresh)
                          (binding [*ns* (create-ns 'fresh), *err* (java.io.StringWriter.)]
                            (intern *ns* 'map)
                            (intern *ns* 'own)
                            (.refer *ns* 'reverse (requiring-resolve 'clojure.string/reverse))
                            (apply refer filters)
                            (into {} (for [[name value] (ns-map *ns*)] [name (str value)]))))]
                  (vec (for [filters '[[] [:exclude [map inc]] [:only [inc]] [:exclude [inc] :rename {dec less}]]]
                         (= (names #(apply refer 'clojure.core %&) filters)
                            (names #(use (into ['clojure.core] %&)) filters)))))
                """;

        assertEquals("[true true true true]\n", run(program, Map.of()));
    }

    @Test
    void aFunctionOfAnOmittedNamespaceCanBeReferredToButNotCalled() throws Exception {
        write("META-INF/maven/maelstrom/maelstrom", "pom.properties", "version=0.2.4\n");
        write("elle", "txn.clj", "(ns elle.txn) (println :loaded) (defn cycles [] {:valid? true})");
        String program = """
                (do (glomers.patching/omit! 'elle.txn) (require '[elle.txn :refer [cycles]]))
                (try (cycles) (catch IllegalStateException _ :thrown))
                """;

        assertEquals(":thrown\n", run(program, Map.of()));
    }

    @Test
    void valuesArePrintedAsClojurePrintsThem() throws Exception {
        String program = """
                (let [value [[] {} {:f :a/b, "k\\n" [1 (int 2) 3N 1.5 nil \\c]} {:a/b #{[1]}} (with-meta [1] {:m 1}) '(x [y])]
                      texts #(vec (for [settings [{} {#'*print-length* 2} {#'*print-level* 2} {#'*print-meta* true}
                                                  {#'*print-readably* false} {#'*print-namespace-maps* true}]]
                                    (with-bindings (merge {#'*print-namespace-maps* false} settings) (pr-str value))))
                      types [clojure.lang.PersistentVector clojure.lang.PersistentArrayMap]
                      ours? (every? (methods print-method) types)
                      ours  (texts)]
                  (run! #(remove-method print-method %) types)
                  [ours? (count (set ours)) (= ours (texts))])
                """;

        assertEquals("[true 6 true]\n", run(program, Map.of()));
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
