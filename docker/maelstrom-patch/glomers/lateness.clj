(ns glomers.lateness
  "Makes the clients in virtual time as late as they are on the real clock. The class EngineRules states the rule."
  (:require [glomers.patching :refer [wrap!]]
            [glomers.rules :as rules]
            [glomers.seeds :as seeds]
            [jepsen.generator :as gen])
  (:import (java.util Random)
           (jepsen.generator Stagger)))

(def ^:private ^Random random (seeds/stream [:lateness]))

(defn- draw-nanos [wait-nanos]
  (let [mean (min (* rules/lateness-share wait-nanos) rules/max-mean-lateness-nanos)]
    (long (* mean (- (StrictMath/log (- 1.0 (.nextDouble random))))))))

(defn- late
  "Jepsen's stagger, but each of its waits ends late."
  [stagger]
  (reify gen/Generator
    (op [this test context]
      (when-let [[op after] (gen/op stagger test context)]
        (if (= :pending op)
          [op this]
          (let [due (:next-time after)]
            [op (late (assoc after :next-time (+ due (draw-nanos (- due (:time op))))))]))))
    (update [_ test context event]
      (late (gen/update stagger test context event)))))

; Maelstrom passes the generator of the clients as the second argument. At the rate 0, that is a sleep.
(wrap! 'jepsen.generator 'nemesis
       (fn [nemesis]
         (fn ([faults] (nemesis faults))
           ([faults clients] (nemesis faults (cond-> clients (instance? Stagger clients) late))))))
