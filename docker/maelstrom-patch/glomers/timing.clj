(ns glomers.timing
  "Gives Maelstrom's nemesis a regular schedule, or one of its own random schedules that is worth testing."
  (:require [glomers.patching :refer [wrap!]]
            [glomers.schedules :as schedules]
            [glomers.seeds :as seeds]
            [jepsen.generator :as gen]
            [jepsen.nemesis :as nemesis]))

; A test may be too short for any schedule.
(def ^:private max-draws 100)

(defn- at-their-times
  "A generator of these ops. An op waits if the one before it is not complete at its time."
  [ops]
  (reify gen/Generator
    (op [this _ context]
      (when-let [planned (first ops)]
        (let [op (gen/fill-in-op (update planned :time max (:time context)) context)]
          [op (if (= :pending op) this (at-their-times (rest ops)))])))
    (update [this _ _ _] this)))

(defn- planned-ops
  "The ops that a generator will emit before the time limit, if each of them takes no time."
  [generator {:keys [time-limit] :as test}]
  (let [context (gen/context (assoc test :concurrency 1))]
    (->> (iterate (fn [[_ generator]] (gen/op generator test context)) [nil generator])
         rest
         (map first)
         (take-while #(some-> % :time (< (* 1e9 time-limit)))))))

(defn- worth-testing? [{:keys [generator]} test]
  (let [ops (planned-ops generator test)]
    (every? #(schedules/fair-chance? % ops test) (:nemesis test))))

(defn package
  "Calls a function that creates the test's package of faults, and gives the package its schedule."
  [create test]
  (if (= "regular" (:nemesis-timing test))
    (assoc (create) :generator (at-their-times (schedules/regular-ops test)))
    (let [create-with #(binding [seeds/*seed* (unchecked-add (long seeds/*seed*) (long %))] (create))]
      (create-with (or (some #(when (worth-testing? (create-with %) test) %) (range max-draws)) 0)))))

; Jepsen's nemesis lacks these two shapes.
(wrap! 'jepsen.nemesis.combined 'grudge
       (fn [grudge]
         (fn [test database shape]
           (let [shuffled #(seeds/drawing @seeds/sides (fn [] (shuffle (:nodes test))))]
             (case shape
               :bridge (nemesis/complete-grudge (nemesis/bisect (rest (shuffled))))
               :link   (nemesis/complete-grudge (map list (take 2 (shuffled))))
               (grudge test database shape))))))
