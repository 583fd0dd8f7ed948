(ns glomers.logs
  "Writes log-times.txt, which says when the nodes wrote the lines of their logs. The class LogTimes describes the file."
  (:require [glomers.patching :refer [wrap!]])
  (:import (java.io File)
           (java.time LocalDateTime)
           (java.time.temporal ChronoUnit)))

(def ^:private file (atom nil))

(defn- micros
  "The time on the clock of jepsen.log, which has the local time, although it says GMT."
  []
  (.between ChronoUnit/MICROS (LocalDateTime/of 1970 1 1 0 0) (LocalDateTime/now)))

(defn- record! [node]
  (locking file
    (spit @file (str (micros) " 0 1 " node "\n") :append true)))

(wrap! 'maelstrom.process 'start-node!
       (fn [start]
         (fn [options]
           (reset! file (-> (File. (str (:log-file options))) .getParentFile .getParentFile (File. "log-times.txt")))
           (start options))))

; Maelstrom adds each line to the buffer of last lines just before it writes it to the log.
(wrap! 'maelstrom.process 'stderr-thread
       (fn [start]
         (fn [process running? node last-lines & more]
           (add-watch last-lines ::times (fn [& _] (record! node)))
           (apply start process running? node last-lines more))))
