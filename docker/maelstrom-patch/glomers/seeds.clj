(ns glomers.seeds
  "Gives each fault random numbers of its own, which follow from the test's seed.

  Jepsen's nemesis shares its random numbers with the clients, so another latency or node count would change the faults.
  With this patch, Jepsen's code still makes each choice."
  (:require [glomers.patching :refer [wrap!]])
  (:import (java.io DataInputStream FileInputStream)
           (java.util ArrayList Collection Collections Random SplittableRandom)))

(def ^:dynamic *seed*
  "The origin of all choices. Under the tracer, the bytes of /dev/urandom follow from the test's seed."
  (with-open [in (DataInputStream. (FileInputStream. "/dev/urandom"))]
    (.readLong in)))

(def ^:private ^:dynamic ^Random *random* nil)

(defn stream
  "New random numbers for one purpose, such as [:loss :targets]. They do not depend on what any other purpose draws."
  ^Random [purpose]
  (Random. (.nextLong (SplittableRandom. (bit-xor (long *seed*) (long (hash purpose)))))))

(defn drawing
  "Calls a function whose rand, rand-int, rand-nth and shuffle take one number from a stream, however often it uses them."
  [^Random stream function]
  (binding [*random* (Random. (.nextLong stream))]
    (function)))

; Clojure's own functions call each other directly, so each needs a wrapper.
(wrap! 'clojure.core 'rand
       (fn [shared]
         (fn own
           ([] (if *random* (.nextDouble *random*) (shared)))
           ([limit] (* limit (own))))))

(wrap! 'clojure.core 'rand-int
       (fn [shared]
         (fn [limit]
           (if *random* (int (rand limit)) (shared limit)))))

(wrap! 'clojure.core 'rand-nth
       (fn [shared]
         (fn [values]
           (if *random* (nth values (rand-int (count values))) (shared values)))))

(wrap! 'clojure.core 'shuffle
       (fn [shared]
         (fn [^Collection values]
           (if *random* (vec (doto (ArrayList. values) (Collections/shuffle *random*))) (shared values)))))

; Jepsen asks a generator for its next op many times, and keeps only the last answer. So each step has a seed, and repeats its answer.
(deftype SeededGenerator [generator seed])

; This waits until a test begins, because glomers.check must be able to load this file beside any version of Jepsen.
(def ^:private implementation
  (delay
    (let [next-op (resolve 'jepsen.generator/op)
          updated (resolve 'jepsen.generator/update)]
      (extend SeededGenerator @(resolve 'jepsen.generator/Generator)
              {:op     (fn [^SeededGenerator this test context]
                         (binding [*random* (Random. (long (.seed this)))]
                           (when-let [[op generator] (next-op (.generator this) test context)]
                             [op (if (= :pending op) this (SeededGenerator. generator (.nextLong *random*)))])))
               :update (fn [^SeededGenerator this test context event]
                         (SeededGenerator. (updated (.generator this) test context event) (.seed this)))}))))

(defn seeded-package
  "Creates a package of jepsen.nemesis.combined whose generator draws its times and its ops from the fault's own numbers."
  [fault create]
  @implementation
  (let [numbers (stream [fault :schedule])]
    (update (drawing numbers create) :generator #(some-> % (SeededGenerator. (.nextLong numbers))))))

(def sides
  "The random numbers that choose the nodes on each side of a partition."
  (atom nil))

; The times and the shapes of the partitions.
(wrap! 'jepsen.nemesis.combined 'partition-package
       (fn [package]
         (fn [options]
           (reset! sides (stream [:partition :targets]))
           (seeded-package :partition #(package options)))))

; The nodes on each side of a partition.
(wrap! 'jepsen.nemesis.combined 'grudge
       (fn [grudge]
         (fn [& arguments]
           (drawing @sides #(apply grudge arguments)))))
