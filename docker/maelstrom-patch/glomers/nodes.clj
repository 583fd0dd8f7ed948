(ns glomers.nodes
  "The faults kill and pause. Jepsen's own nemesis draws them, and this database carries them out."
  (:require [glomers.effects :as effects]
            [glomers.launch :refer [launch! lives]]
            [glomers.patching :refer [wrap!]]
            [glomers.processes :as processes]
            [glomers.seeds :as seeds]
            [jepsen.db :as db]
            [jepsen.generator :as gen]
            [maelstrom.client :as client]
            [maelstrom.net :as net])
  (:import (clojure.lang ExceptionInfo)
           (java.io IOException)
           (java.util.concurrent PriorityBlockingQueue)))

; Maelstrom waits as long for the first init_ok.
(def ^:private init-timeout-ms 10000)

(defn- note! [node & entries]
  (swap! lives #(apply update % node assoc entries)))

(defn- state-of [node]
  (let [{:keys [state ^Process process]} (@lives node)]
    (if (or (= :killed state) (.isAlive process)) state :crashed)))

(defn- end-life!
  "Kills a node. What the node has printed is still sent and logged. Its queue stays, since a message to an unknown node would
  mute the sender, but nobody reads it."
  [node]
  (let [{:keys [^Process process running? stdin-thread stdout-thread stderr-thread] :as life} (@lives node)]
    (note! node :state :killed)
    (processes/signal! life "KILL")
    (.waitFor process)
    ; A process that has escaped may keep the pipes open.
    (run! #(deref % 1000 nil) [stdout-thread stderr-thread])
    (reset! running? false)
    (future-cancel stdin-thread)))

(defn- replace-queue!
  "Drops what was sent to a node while it was down, and gives it a new queue that begins with init."
  [network init-client node nodes]
  (let [queue (PriorityBlockingQueue. 11 net/latency-compare)]
    (client/send! (assoc init-client :net (atom (assoc-in @network [:queues node] queue)))
                  {:dest node, :body {:type "init", :node_id node, :node_ids nodes}})
    (.put queue (assoc (.poll queue) :deadline 0))
    (swap! network assoc-in [:queues node] queue)))

(defn- restart!
  "Starts a killed node again, and waits for its init_ok."
  [test node]
  (let [{:keys [net options]} (@lives node)
        init-client           (client/open! net)]
    (try
      (replace-queue! net init-client node (:nodes test))
      (swap! effects/halted dissoc node)
      (launch! options)
      (let [response (try (client/recv! init-client init-timeout-ms) (catch ExceptionInfo _timeout nil))]
        (cond (= "init_ok" (:type (:body response))) :started
              ; The end of the test reports the crash.
              (= :crashed (state-of node))           :init-failed
              :else                                  (do (end-life! node) :init-failed)))
      (finally (client/close! init-client)))))

(defn- change-pause! [node signal state]
  (note! node :state state, :was-paused? true)
  (swap! effects/halted assoc node (when (= :paused state) :pause))
  (processes/signal! (@lives node) signal))

; A test may end during a fault, and Maelstrom's own function reports each node that is not running as crashed. So it gets only
; those that have crashed, and without their threads, for which it would wait forever if a process had escaped.
(wrap! 'maelstrom.process 'stop-node!
       (fn [report-crash]
         (fn [{node :node-id}]
           (let [state (state-of node)
                 ended (delay nil)]
             (when-not (= :killed state)
               (end-life! node))
             (when (= :crashed state)
               (report-crash (assoc (@lives node) :stdin-thread ended, :stdout-thread ended, :stderr-thread ended)))))))

; A kill can cut a node's last line short, which is not the node's mistake. Maelstrom's reader ends quietly after an IOException.
(wrap! 'maelstrom.process 'parse-msg
       (fn [parse]
         (fn [node line]
           (try
             (parse node line)
             (catch Exception failure
               (throw (if (= :killed (:state (@lives node))) (IOException. failure) failure)))))))

; After a pause, a node answers requests whose clients have left. Maelstrom would mute it for that, and the simulator does not.
(wrap! 'maelstrom.net 'send!
       (fn [send]
         (fn [network {:keys [src dest] :as message}]
           (if (and (:was-paused? (@lives src)) (re-matches #"c\d+" dest))
             ; The client may leave at any moment, so the check and the sending see the same network.
             (let [state @network]
               (when (contains? (:queues state) dest)
                 (send (atom state) message))
               network)
             (send network message)))))

(defn- after-warmup
  "Delays the first op until the nodes have something to lose: by one interval, or by a quarter of the test if that is shorter."
  [generator interval]
  (reify gen/Generator
    (op [_ test context]
      (let [earliest (long (* 1e9 (min interval (/ (:time-limit test) 4))))]
        (gen/op generator test (assoc context :time (max earliest (:time context))))))
    (update [this _ _ _] this)))

(def ^:private victims (atom nil))

(wrap! 'jepsen.nemesis.combined 'db-package
       (fn [package]
         (fn [{:keys [faults interval] :as options}]
           (reset! victims (seeds/stream [:nodes :targets]))
           (seeds/seeded-package :nodes #(cond-> (package options)
                                           (:kill faults) (update :generator after-warmup interval))))))

; Only Jepsen's nemesis for kills and pauses passes a database.
(wrap! 'jepsen.nemesis.combined 'db-nodes
       (fn [choose]
         (fn [test database kind]
           (if database
             (seeds/drawing @victims #(vec (choose test database kind)))
             (choose test database kind)))))

(defn database
  "What Jepsen's nemesis needs of a database. Each function returns the node's result for the history, as the simulator names it."
  []
  (reify
    db/Kill
    (kill! [_ _ node]
      (case (state-of node)
        (:running :paused) (do (swap! effects/halted assoc node :kill) (end-life! node) :killed)
        :not-running))
    (start! [_ test node]
      (case (state-of node)
        :killed  (restart! test node)
        :crashed :not-running
        :already-running))

    db/Pause
    (pause! [_ _ node]
      (case (state-of node)
        :running (do (change-pause! node "STOP" :paused) :paused)
        :paused  :already-paused
        :not-running))
    (resume! [_ _ node]
      (case (state-of node)
        :paused  (do (change-pause! node "CONT" :running) :resumed)
        :running :not-paused
        :not-running))))
