(ns glomers.check
  "Finds the parts of the patch that do not apply to this Maelstrom. When the JVM exits, it writes them to the file that the system
  property glomers.patch-problems names, which stays empty if all parts apply. See docker/check-patch."
  (:require [clojure.string :as string]
            [glomers.patching :refer [deferred known-release? wrapped]]
            [glomers.seeds :as seeds]))

(defn- problem-of-wrapped [[space function]]
  (let [target (some-> (find-ns space) (ns-resolve function))]
    (cond (not (and target (bound? target)))       (str space " has no " function)
          (some (meta target) [:const :inline])    (str space "/" function " is inlined"))))

; Compiled code creates a var for each function that it refers to, even in a namespace that is not loaded.
(defn- problem-of-deferred [[space functions]]
  (let [unbound (->> (ns-interns space) (remove (comp bound? val)) (map key) sort seq)
        stubs   (mapv #(deref (ns-resolve space %)) functions)]
    (require space :reload)
    (cond unbound (str "Maelstrom also uses " space "/" (first unbound))
          (some (set stubs) (map #(deref (ns-resolve space %)) functions)) (str space " has other functions"))))

(defn- partitions
  "The times, shapes and sides of the first partitions that Maelstrom's own nemesis draws from this seed."
  [seed]
  (let [call    (fn [function & arguments] (apply (requiring-resolve function) arguments))
        test    {:nodes (mapv #(str "n" %) (range 7)) :concurrency 1}
        context (call 'jepsen.generator/context test)
        package (binding [seeds/*seed* seed] (call 'maelstrom.nemesis/package {:faults #{:partition} :interval 3}))
        steps   (iterate (fn [[_ generator]] (call 'jepsen.generator/op generator test context)) [nil (:generator package)])]
    {:ops   (mapv #(select-keys (first %) [:time :f :value]) (take 40 (rest steps)))
     :sides (mapv #(call 'jepsen.nemesis.combined/grudge test nil %)
                  (take 40 (cycle [:one :majority :majorities-ring :minority-third])))}))

; This also fails if the jar was compiled with direct linking, which bypasses all wrappers.
(defn- problem-of-partitions []
  (let [[first-draw same-seed other-seed] (mapv partitions [1 1 2])]
    (when (or (not= first-draw same-seed) (= first-draw other-seed))
      "the partitions do not follow from the seed")))

; Whoever builds an image with another version expects only the parts that apply to every version.
(defn- problem-of-release []
  (when (and (= "0.2.4" (System/getProperty "glomers.expected-version")) (not known-release?))
    "its jar does not identify itself as release 0.2.4"))

(defn- problems []
  (try
    ; Only tests with these faults and options load them.
    (when known-release?
      (require 'glomers.network 'glomers.nodes 'glomers.services 'glomers.timing))
    (or (some-> (problem-of-release) list)
        (seq (doall (concat (keep problem-of-wrapped (distinct @wrapped)) (keep problem-of-deferred @deferred))))
        (some-> (problem-of-partitions) list))
    (catch Throwable failure
      [(str "its check fails with " (first (string/split-lines (str failure))))])))

; Only then has Maelstrom loaded all of its code.
(.addShutdownHook (Runtime/getRuntime)
                  (Thread. #(spit (System/getProperty "glomers.patch-problems") (string/join ", and " (problems)))))
