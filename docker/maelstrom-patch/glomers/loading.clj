(ns glomers.loading
  "Shortens Maelstrom's start, in which it loads some 250 namespaces. Another version than 0.2.4 may use more of them."
  (:require [glomers.patching :refer [defer! known-release? omit! omitted wrap!]])
  (:import (clojure.lang Namespace RT Var)
           (java.lang.reflect Field)
           (java.util.concurrent.atomic AtomicReference)))

(def ^:private core-names (ns-publics 'clojure.core))

(def ^:private mappings-field (delay (doto (.getDeclaredField Namespace "mappings") (.setAccessible true))))

(defn- refer-core!
  "Gives this namespace the 700 names of clojure.core at once, and returns whether it could. Clojure would add them one by one.
  Where the namespace already has one of the names, Clojure decides as usual."
  [excluded]
  (let [names                     (reduce dissoc core-names excluded)
        ^AtomicReference mappings (.get ^Field @mappings-field *ns*)
        own                       (.get mappings)]
    (when (.compareAndSet mappings own (into names own))
      (run! #(some->> (names %) (.refer ^Namespace *ns* %)) (keys own))
      true)))

(defn- refer-listed!
  "Gives this namespace some public names of another one, and returns whether it could. Clojure would first list all of them."
  [space names]
  (let [vars (mapv #(if (@omitted space) (intern space %) (.findInternedVar (the-ns space) %)) names)]
    (when (every? #(and % (.isPublic ^Var %)) vars)
      (run! #(.refer ^Namespace *ns* (.sym ^Var %) %) vars)
      true)))

(defn- with-shortcuts [refer]
  (fn [space & [kind names & more :as filters]]
    (when-not (cond more                                                           false
                    (and (= 'clojure.core space) (contains? #{nil :exclude} kind)) (refer-core! names)
                    (and (#{:only :refer} kind) (sequential? names))               (refer-listed! space names))
      (apply refer space filters))))

(def ^:private command (System/getProperty "sun.java.command" ""))

(def ^:private workload
  "The test's workload, if the command names it once, and as Glomers does. Otherwise, this is nil, and nothing is omitted."
  (let [[_ workload options] (re-matches #"maelstrom\.core test -w (\S+)(.*)" command)]
    (when (and workload (not (re-find #" -w| --workload" options)))
      workload)))

(def ^:private transactional #{"kafka" "txn-list-append" "txn-rw-register"})

(def ^:private users
  "Namespaces, with the only workloads that call them."
  {; Jepsen's tools for real machines, and what Maelstrom requires for other commands.
   '[clj-ssh.ssh jepsen.control.util jepsen.nemesis.time maelstrom.doc tesser.math] #{}
   '[knossos.competition knossos.linear knossos.linear.report knossos.wgl jepsen.independent jepsen.tests.linearizable-register
     maelstrom.workload.lin-kv]                                                     #{"lin-kv"}
   '[maelstrom.workload.kafka]                                                      #{"kafka"}
   '[maelstrom.workload.txn-list-append]                                            #{"txn-list-append"}
   '[maelstrom.workload.txn-rw-register]                                            #{"txn-rw-register"}})

(defn- compiled?
  "Whether Clojure loads this file of a namespace as a class. A source that uses an omitted namespace would not compile."
  [file]
  (let [time #(if-let [url (ClassLoader/getSystemResource %)] (RT/lastModified url %) 0)]
    (> (time (str file "__init.class")) (time (str file ".clj")))))

(defn- omit-elle! []
  (run! omit! '[elle.consistency-model elle.core elle.graph elle.list-append elle.txn jepsen.tests.cycle.append])
  ; Maelstrom lists the models in its message about a wrong value of --consistency-models, which this command does not have.
  (intern 'elle.consistency-model 'all-models [])
  ; Loading elle.txn would set this format, which the console has until the test begins.
  ((requiring-resolve 'unilog.config/start-logging!) {:console "%p [%d] %t - %c %m%n"}))

(defn- omit-unused! []
  (doseq [[spaces workloads] users :when (not (workloads workload))]
    (run! omit! spaces))
  (when-not (or (transactional workload) (re-find #"--consistency-models" command))
    (omit-elle!))
  ; The pretty printer joins vectors that hold a line at most, with a large library that pays off for long ones.
  (omit! 'clojure.core.rrb-vector)
  (intern 'clojure.core.rrb-vector 'catvec (fn [& vectors] (reduce into vectors)))
  ; Clojure loads its REPL only to find that no system property asks for a server.
  (omit! 'clojure.core.server)
  (intern 'clojure.core.server 'start-servers (constantly nil)))

(when known-release?
  (wrap! 'clojure.core 'refer with-shortcuts)
  (defer! 'byte-streams '[convert to-input-stream to-line-seq transfer])
  (defer! 'incanter.core '[gamma pow regularized-beta])
  (defer! 'jepsen.web '[serve!])
  (when (and workload (every? compiled? ["maelstrom/core" "jepsen/checker"]))
    (omit-unused!)))
