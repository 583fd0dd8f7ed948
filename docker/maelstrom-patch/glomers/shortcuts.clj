(ns glomers.shortcuts
  "Skips work on which no verdict depends.

  MAELSTROM_PLOTS  \"all\" to draw all plots, or \"none\" to draw only anomalies"
  (:require [glomers.loading]
            [glomers.patching :refer [known-release? wrap!]]
            [glomers.printing])
  (:import (clojure.lang PersistentHashMap)
           (java.io BufferedReader ByteArrayInputStream IOException InputStream InputStreamReader)
           (java.nio ByteBuffer)
           (java.nio.channels FileChannel)))

(def ^:private skipped
  "A wrapper that does nothing in place of the function."
  (constantly (constantly nil)))

; Jepsen begins test.jepsen with the word JEPSEN. Its library searches all of its conversions for a way to write a string to a channel,
; which takes as long as the rest of a short test.
(wrap! 'jepsen.store.format 'bs/transfer
       (fn [transfer]
         (fn [source sink & more]
           (if (and (string? source) (instance? FileChannel sink) (= more [{:close? false}]))
             (.write ^FileChannel sink (ByteBuffer/wrap (.getBytes ^String source "UTF-8")))
             (apply transfer source sink more)))))

(defn- remaining-bytes ^bytes [^ByteBuffer buffer]
  (let [bytes (byte-array (.remaining buffer))]
    (.get (.duplicate buffer) bytes)
    bytes))

(defn- lines
  "Unlike line-seq, this reads even the first line only on demand, and ends if the stream fails."
  [^BufferedReader reader]
  (lazy-seq
    (when-let [line (try (.readLine reader) (catch IOException _ nil))]
      (cons line (lines reader)))))

(defn- convert-directly!
  "Replaces the calls of a function of byte-streams that have a source of this type, followed by these arguments."
  [function type arguments convert]
  (wrap! 'byte-streams function
         (fn [usual]
           (fn [source & more]
             (if (and (instance? type source) (= arguments (vec more)))
               (convert source)
               (apply usual source more))))))

; A test needs only three more conversions, so it never loads that library, which glomers.loading defers.
(when known-release?
  (convert-directly! 'convert ByteBuffer [String] #(String. (remaining-bytes %) "UTF-8"))
  (convert-directly! 'to-input-stream ByteBuffer [] #(ByteArrayInputStream. (remaining-bytes %)))
  (convert-directly! 'to-line-seq InputStream [] #(lines (BufferedReader. (InputStreamReader. ^InputStream % "UTF-8")))))

; After a test of kafka, Maelstrom plots how far clients lag behind, for each key, and for each pair of a client and a key. It also plots
; how many messages of each key nobody had read yet. These 3,000 plots take longer than the test.
(when-not (= "all" (System/getenv "MAELSTROM_PLOTS"))
  (wrap! 'jepsen.tests.kafka 'plot-unseen! skipped)
  (wrap! 'jepsen.tests.kafka 'plot-realtime-lag!
         (fn [plot]
           (fn [test lags options]
             (when-not (#{"realtime-lag-key" "realtime-lag-thread-key"} (:subdirectory options))
               (plot test lags options))))))

; The reports of Glomers draw their own charts from the history.
(when (= "none" (System/getenv "MAELSTROM_PLOTS"))
  (wrap! 'maelstrom.net.viz 'plot-analemma! skipped)
  (wrap! 'jepsen.tests.kafka 'plot-realtime-lag! skipped)
  (run! #(wrap! 'jepsen.checker.perf % skipped) '[point-graph! quantiles-graph! rate-graph!])
  ; The timeline is a checker that calls every history valid.
  (wrap! 'jepsen.checker.timeline 'html (fn [_] @(resolve 'jepsen.checker/unbridled-optimism))))

(when (Boolean/getBoolean "glomers.traced")
  ; While Jepsen waits for an op to end, it wakes every millisecond, which is expensive under the tracer. The end of the op wakes it
  ; at once in any case. This is in microseconds.
  (wrap! 'jepsen.generator.interpreter 'max-pending-interval (constantly 100000))
  ; Knossos races two algorithms. Under the tracer, a thread that computes keeps the processor, so the faster one can't win. The
  ; algorithm "linear" starts first, and takes about ten times as long as "wgl" for valid histories with indeterminate ops.
  (wrap! 'knossos.competition 'analysis
         (fn [race]
           (fn [& arguments]
             (let [result (apply (resolve 'knossos.wgl/analysis) arguments)]
               (if (true? (:valid? result))
                 (dissoc result :analyzer)
                 (apply race arguments)))))))

(when (and known-release? (Boolean/getBoolean "glomers.traced"))
  ; Jepsen starts a thread for each link that a partition cuts, up to 300 for 25 nodes, and each only changes an atom. The tracer
  ; would go through their entries in its table for the rest of the test.
  (wrap! 'jepsen.net 'drop-all!
         (fn [_]
           (fn [test grudge]
             (doseq [[receiver senders] grudge, sender senders]
               ((resolve 'jepsen.net.proto/drop!) (:net test) test sender receiver)))))
  ; Nobody watches the console of such a test. Its ops go only to jepsen.log, which is the last appender.
  (wrap! 'jepsen.store 'start-logging!
         (fn [start]
           (fn [test]
             (start test)
             (let [logger #((resolve 'clojure.tools.logging.impl/get-logger) @(resolve 'clojure.tools.logging/*logger-factory*) %)]
               (doto (logger "jepsen.util")
                 (.setAdditive false)
                 (.addAppender (last (iterator-seq (.iteratorForAppenders (logger "ROOT"))))))))))
  ; Most of a test's description in the log would be the generator's internals. The class TestFacts reads only its type.
  (wrap! 'jepsen.util 'test->str
         (fn [describe]
           (fn [test]
             (describe (assoc test :generator ((resolve 'jepsen.util/forgettable) :not-shown))))))
  ; The console begins with the options, which the description of the test then repeats. Laying them out is slow in a new JVM.
  (wrap! 'clojure.pprint 'pprint
         (fn [pprint]
           (fn [value & writer]
             (if (and (instance? PersistentHashMap value) (:argv value) (:test-count value) (not (:generator value)) (not writer))
               (prn value)
               (apply pprint value writer))))))
