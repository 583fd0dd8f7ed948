(ns glomers.network
  "The faults partition-one-way, duplicate, loss and slow. They affect only the messages between two nodes.

  Maelstrom's own flaky! would also drop the messages of clients, and its slow! multiplies the latency, which may be 0."
  (:require [glomers.behaviours :as behaviours]
            [glomers.effects :as effects]
            [glomers.patching :refer [wrap!]]
            [glomers.seeds :as seeds]
            [jepsen.generator :as gen]
            [jepsen.nemesis :as nemesis]
            [jepsen.nemesis.combined :as combined]
            [maelstrom.net :as net])
  (:import (java.util Queue)
           (java.util.concurrent PriorityBlockingQueue)))

; The faults among duplicate, loss and slow that are on. They apply in this order, as on the simulator.
(def ^:private shapers (atom (sorted-map)))

(defn- hits? [{:keys [nodes targets]} {:keys [src dest]}]
  (and (nodes src) (nodes dest) (not= src dest) (or (targets src) (targets dest))))

(defn- send-shaped!
  "Lets Maelstrom check, number and record the message once, as it does any other. Then queues the copies that the faults leave."
  [send network message hitting]
  (let [state        @network
        ^Queue queue (get-in state [:queues (:dest message)])
        intercepted  (PriorityBlockingQueue. 1 net/latency-compare)
        another      #(+ (System/nanoTime) (* 1000000 (net/latency-for state message)))]
    (send (atom (assoc-in state [:queues (:dest message)] intercepted)) message)
    (let [envelope (.poll intercepted)
          times    (reduce (fn [times {:keys [fault behaviour random]}]
                             (behaviours/arrivals times fault behaviour random another))
                           [(:deadline envelope)]
                           hitting)]
      (cond (empty? times) (effects/count! :loss)
            (next times)   (effects/count! :duplicate))
      (when (and (seq times) (some #(= :slow (:fault %)) hitting))
        (effects/count! :slow))
      (run! #(.add queue (assoc envelope :deadline %)) times)
      network)))

(wrap! 'maelstrom.net 'send!
       (fn [send]
         (fn [network message]
           (if-let [hitting (seq (filter #(hits? % message) (vals @shapers)))]
             (send-shaped! send network message hitting)
             (send network message)))))

(defn- one-way-partition
  "Returns the functions that begin and end the fault. Each returns the value of the completed op."
  []
  {:begin (fn [test value]
            [:isolated (reset! effects/one-way-grudge (behaviours/one-way-grudge (shuffle (:nodes test)) value))])
   :end   (fn []
            (reset! effects/one-way-grudge {})
            :network-healed)})

(defn- shaper
  "Like one-way-partition, for duplicate, loss or slow."
  [fault]
  (let [random (seeds/stream [fault :messages])
        hit    (atom [])]
    {:begin (fn [{:keys [nodes] :as test} [kind behaviour]]
              (let [targets (set (combined/db-nodes test nil kind))]
                (swap! shapers assoc fault
                       {:fault fault, :behaviour behaviour, :random random, :nodes (set nodes), :targets targets})
                [:shaped (reset! hit (filterv targets nodes)) behaviour]))
     :end   (fn []
              (swap! shapers dissoc fault)
              [:reliable (first (reset-vals! hit []))])}))

(def ^:private colors
  {:partition-one-way "#E9C2A0", :duplicate "#C9A0E9", :loss "#A0DCE9", :slow "#B5E9A0"})

(defn package
  "A package of jepsen.nemesis.combined that begins and ends one fault in turns, at random intervals with this mean in seconds."
  [fault interval]
  (let [{:keys [begin end]} (if (= :partition-one-way fault) (one-way-partition) (shaper fault))
        targets             (seeds/stream [fault :targets])
        start-f             (keyword (str "start-" (name fault)))
        stop-f              (keyword (str "stop-" (name fault)))
        start               (fn [_ _] {:type :info, :f start-f, :value (rand-nth (behaviours/values fault))})
        stop                {:type :info, :f stop-f, :value nil}]
    (seeds/seeded-package
      fault
      (constantly
        {:generator       (gen/stagger interval (gen/flip-flop start (gen/repeat stop)))
         :final-generator stop
         :perf            #{{:name (name fault), :start #{start-f}, :stop #{stop-f}, :color (colors fault)}}
         :nemesis         (reify
                            nemesis/Reflection
                            (fs [_] #{start-f stop-f})

                            nemesis/Nemesis
                            (setup! [this _] this)
                            (invoke! [_ test op]
                              (assoc op :value (if (= start-f (:f op))
                                                 (seeds/drawing targets #(begin test (:value op)))
                                                 (end))))
                            (teardown! [_ _] (end)))}))))
