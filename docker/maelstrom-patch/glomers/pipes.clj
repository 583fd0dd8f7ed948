(ns glomers.pipes
  "Lets a node in virtual time read from its stdin what it would read on the real clock.

  Maelstrom writes a message in blocks, then its line break, and then the next message that is due. On the real clock, the kernel's
  scheduler decides between which of these writes the node reads. Here, the seed does. The simulator's StdinReads has the same job."
  (:require [cheshire.core :as json]
            [glomers.patching :refer [wrap!]]
            [glomers.rules :as rules]
            [glomers.seeds :as seeds]
            [maelstrom.net :as net]
            [maelstrom.process :as process])
  (:import (java.io OutputStream)
           (java.util Random)
           (java.util.concurrent.locks LockSupport)))

(defn- let-node-read!
  "The clock only moves once all threads wait, so the node has read after the shortest sleep that the tracer does not take for a yield."
  [^OutputStream stdin]
  (.flush stdin)
  (LockSupport/parkNanos 15000))

(defn- due?
  "Whether Maelstrom would deliver the node's next message at once. It rounds the rest of a latency down to whole milliseconds."
  [network node]
  (when-let [{:keys [deadline]} (.peek (net/queue-for network node))]
    (< (- deadline (System/nanoTime)) 1000000)))

(defn- receive-together!
  "Returns the first message, and those that come before the node reads it."
  [network node ^Random random first-message]
  (loop [messages [first-message]]
    (if-let [follower (when (< (.nextDouble random) rules/late-read-share)
                        (when (= 1 (count messages))
                          (LockSupport/parkNanos rules/wake-up-nanos))
                        (when (due? network node)
                          (net/recv! network node 0)))]
      (recur (conj messages follower))
      messages)))

(defn- write! [^OutputStream stdin ^Random random message]
  (let [line (.getBytes ^String (json/generate-string message))]
    (doseq [from (range 0 (alength line) rules/block-bytes)]
      (.write stdin line (int from) (int (min rules/block-bytes (- (alength line) from))))
      (when (< (.nextDouble random) rules/early-read-share)
        (let-node-read! stdin)))
    (.write stdin (int \newline))))

(wrap! 'maelstrom.process 'stdin-thread
       (fn [_]
         (fn [^Process process running? node network]
           (let [random (seeds/stream [:stdin node])]
             (process/io-thread running? node "stdin" [stdin (.getOutputStream process)] [_ true]
                                (when-let [message (net/recv! network node 1000)]
                                  (run! #(write! stdin random %) (receive-together! network node random message))
                                  (let-node-read! stdin)))))))
