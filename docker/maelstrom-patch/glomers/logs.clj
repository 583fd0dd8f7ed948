(ns glomers.logs
  "Writes log-times.txt, which says when the nodes wrote the lines of their logs. The class LogTimes describes the file."
  (:require [clojure.java.io :as io]
            [glomers.patching :refer [wrap!]])
  (:import (java.io Writer)
           (java.time LocalDateTime)
           (java.time.temporal ChronoUnit)))

(def ^:private writer-in
  "The one writer of a test's store. It is buffered, because many nodes log each message."
  (memoize (fn [store]
             (let [^Writer writer (io/writer (io/file store "log-times.txt"))]
               (.addShutdownHook (Runtime/getRuntime) (Thread. #(.flush writer)))
               writer))))

(def ^:private writer (atom nil))

(defn- micros
  "The time on the clock of jepsen.log, which has the local time, although it says GMT."
  []
  (.between ChronoUnit/MICROS (LocalDateTime/of 1970 1 1 0 0) (LocalDateTime/now)))

(defn- record! [node]
  (locking writer
    (.write ^Writer @writer (str (micros) " 0 1 " node "\n"))))

(wrap! 'maelstrom.process 'start-node!
       (fn [start]
         (fn [options]
           (locking writer
             (reset! writer (writer-in (.. (io/file (:log-file options)) getParentFile getParentFile))))
           (start options))))

; Maelstrom adds each line to the buffer of last lines just before it writes it to the log.
(wrap! 'maelstrom.process 'stderr-thread
       (fn [start]
         (fn [process running? node last-lines & more]
           (add-watch last-lines ::times (fn [& _] (record! node)))
           (apply start process running? node last-lines more))))
