(ns glomers.patching
  "Changes functions of Maelstrom and its libraries at run time, and keeps a list of the changes for glomers.check."
  (:import (java.io FileNotFoundException)))

(def known-release?
  "Whether this is Maelstrom 0.2.4. Parts that depend on the details of its code apply to no other version."
  (some? (some->> (ClassLoader/getSystemResource "META-INF/maven/maelstrom/maelstrom/pom.properties")
                  slurp
                  (re-find #"(?m)^version=0\.2\.4$"))))

(def wrapped
  "The calls of wrap!, as pairs of a namespace and a name."
  (atom []))

(def deferred
  "The calls of defer!, as pairs of a namespace and names."
  (atom []))

(def omitted
  "The namespaces that were passed to omit!."
  (atom #{}))

(defn wrap!
  "Replaces the function or value that has this name in a namespace. Does nothing in a version of Jepsen without it."
  [space function wrapper]
  (when-not (@omitted space)
    (swap! wrapped conj [space function])
    (when (try (require space) true (catch FileNotFoundException _ false))
      (some-> (ns-resolve space function) (alter-var-root wrapper)))))

(defn- pretend-loaded! [space]
  (create-ns space)
  (dosync (commute @#'clojure.core/*loaded-libs* conj space)))

(defn omit!
  "Keeps a namespace from being loaded. Compiled code can still require it, but a call of one of its functions throws an exception."
  [space]
  (swap! omitted conj space)
  (pretend-loaded! space))

(defn defer!
  "Postpones loading a namespace until the first call of one of these functions, which must be all that other code uses of it."
  [space functions]
  (swap! deferred conj [space functions])
  (let [loaded (delay (require space :reload))]
    (pretend-loaded! space)
    (run! (fn [function]
            (intern space function (fn [& arguments] @loaded (apply (ns-resolve space function) arguments))))
          functions)))
