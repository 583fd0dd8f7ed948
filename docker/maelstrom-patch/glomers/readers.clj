(ns glomers.readers
  "Ends the threads that read a node's stdout and stderr once they have nothing more to read.

  At the end of its stream, and after a line that is not a message, Maelstrom's thread reads no further line, but loops until the
  test ends. That uses a whole core, and virtual time stands still meanwhile."
  (:require [glomers.patching :refer [wrap!]])
  (:import (clojure.lang IDeref)))

(defn- while-reading
  "Takes the place of the flag that the thread checks before each line. It is false once a round has added no line to the buffer."
  [running? last-lines]
  (let [seen (volatile! nil)]
    (reify IDeref
      (deref [_]
        (and @running? (not (identical? @seen (vreset! seen @last-lines))))))))

(doseq [reader '[stdout-thread stderr-thread]]
  (wrap! 'maelstrom.process reader
         (fn [start]
           (fn [process running? node last-lines & more]
             (apply start process (while-reading running? last-lines) node last-lines more)))))

; A bad line can be the second half of a mistake, so Glomers needs the line before it for its explanation. See the class MutedNode.
(def ^:private previous-line (ThreadLocal.))

(wrap! 'maelstrom.process 'parse-msg
       (fn [parse]
         (fn [node line]
           (let [previous (.get ^ThreadLocal previous-line)]
             (.set ^ThreadLocal previous-line line)
             (try
               (parse node line)
               (catch Exception failure
                 (when previous
                   ; The macro is expanded only now, so that this file also loads without Maelstrom's libraries.
                   (eval (list 'clojure.tools.logging/log "glomers.readers" :info nil previous)))
                 (throw failure)))))))
