(ns glomers.nemeses
  "Adds our faults to the option --nemesis, the options for their schedule, and --stale-reads. A test loads only the code that it needs."
  (:require [clojure.string :as string]
            [glomers.patching :refer [wrap!]]
            [glomers.schedules :as schedules]))

(def ^:private of-network [:partition-one-way :duplicate :loss :slow])
(def ^:private of-nodes [:pause :kill])
(def ^:private additions (concat of-network of-nodes))

(defn- listed [faults]
  (string/join ", " (map name faults)))

(defn- with-additions
  "The specification of --nemesis for tools.cli. Glomers reads its message to learn the faults: see the class Maelstrom."
  [[short-flag long-flag help & {:as settings}]]
  (let [faults  (concat @(resolve 'maelstrom.core/nemeses) additions)
        message (str "Must be one of " (listed faults) "\nThe patch of Glomers adds " (listed additions)
                     "\nIt also adds the options nemesis-timing, partition-shape, stale-reads")]
    (into [short-flag long-flag help] cat (assoc settings :validate [#(every? (set faults) %) message]))))

(def ^:private added-options
  [[nil "--nemesis-timing NAME" "Whether faults come at random or at regular times"
    :validate [#{"clock" "regular"} "Must be clock or regular"]]
   [nil "--partition-shape NAME" "How each partition divides the nodes"
    :validate [schedules/shapes (str "Must be one of " (listed (keys schedules/shapes)))]]
   [nil "--stale-reads" "Lets seq-kv and lww-kv give the oldest answers that they may"]])

(wrap! 'maelstrom.core 'opt-spec
       (fn [options]
         (into (mapv #(if (= "--nemesis FAULTS" (second %)) (with-additions %) %) options) added-options)))

; Maelstrom passes only two of the test's options on to its nemesis.
(def ^:private ^:dynamic *test* nil)

(wrap! 'maelstrom.core 'maelstrom-test
       (fn [create]
         (fn [{faults :nemesis :as options}]
           (when (:stale-reads options)
             (require 'glomers.services))
           (if (empty? faults)
             (create options)
             (binding [*test* options]
               (require 'glomers.effects)
               (assoc (create options) :faults faults))))))

(defn- call [function & arguments]
  (apply (requiring-resolve function) arguments))

; Maelstrom already includes Jepsen's nemesis for kills and pauses, which only lacks a database that can do them.
(wrap! 'maelstrom.nemesis 'package
       (fn [released]
         (fn [{:keys [faults interval] :as options}]
           (let [shape   (schedules/shapes (:partition-shape *test*))
                 options (cond-> options
                           shape                  (assoc :partition {:targets [shape]})
                           (some faults of-nodes) (assoc :db (call 'glomers.nodes/database)))
                 create  (fn []
                           (call 'jepsen.nemesis.combined/compose-packages
                                 (cons (released options)
                                       (mapv #(call 'glomers.network/package % interval) (filter faults of-network)))))]
             (if *test*
               (call 'glomers.timing/package create *test*)
               (create))))))
