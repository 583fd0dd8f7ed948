(ns glomers.effects
  "Counts the messages that each fault hits, and adds the counts to results.edn. The class FaultTraffic reads them."
  (:require [glomers.patching :refer [wrap!]]
            [jepsen.checker :as checker]
            [maelstrom.net :as net])
  (:import (java.util.concurrent PriorityBlockingQueue TimeUnit)))

(def ^:private counts (atom {}))

; The test's nodes, once its history has begun. No fault could have reached the messages of their start.
(def ^:private nodes (atom #{}))

(def halted
  "For each node, the fault that has paused or killed it, or nil."
  (atom {}))

(def one-way-grudge
  "A one-way partition is kept apart from Maelstrom's partitions, so that the end of one does not heal the other."
  (atom {}))

(defn count! [what]
  (swap! counts update what inc))

(wrap! 'jepsen.generator.interpreter 'run!
       (fn [run]
         (fn [test]
           (reset! counts (zipmap (cons :between-nodes (:faults test)) (repeat 0)))
           (reset! nodes (set (:nodes test)))
           (run test))))

(wrap! 'maelstrom.net 'send!
       (fn [send]
         (fn [network {:keys [src dest] :as message}]
           (when (and (@nodes src) (@nodes dest) (not= src dest))
             (count! :between-nodes)
             (some-> (@halted dest) count!))
           (send network message))))

(defn- passes?
  "Whether no partition drops the message that a reader has just taken from its queue. Counts it for each one that does."
  [network {:keys [src dest]}]
  (let [dropping (for [[fault grudge] {:partition (:partitions @network), :partition-one-way @one-way-grudge}
                       :when (some #{src} (get grudge dest))]
                   fault)]
    (run! count! dropping)
    (empty? dropping)))

; Maelstrom returns nil both after a timeout and for a message that it drops. So this takes the message, applies the partitions
; at the moment at which Maelstrom would, and leaves the wait and the journal to Maelstrom.
(wrap! 'maelstrom.net 'recv!
       (fn [receive]
         (fn [network node timeout-ms]
           (when-let [envelope (.poll (net/queue-for network node) timeout-ms TimeUnit/MILLISECONDS)]
             (when (passes? network (:message envelope))
               (let [taken (doto (PriorityBlockingQueue. 1 net/latency-compare) (.put envelope))]
                 (receive (atom (assoc @network :queues {node taken}, :partitions {})) node timeout-ms)))))))

(wrap! 'maelstrom.net.checker 'checker
       (fn [create]
         (fn []
           (let [released (create)]
             (reify checker/Checker
               (check [_ test history options]
                 (assoc (checker/check released test history options) :faults @counts)))))))
