(ns glomers.printing
  "Prints vectors and small maps as Clojure does, but faster.

  Jepsen prints each op to its log, to two histories and to its pictures. Clojure binds a variable for each collection, and calls a
  multimethod for each element."
  (:import (clojure.lang IPersistentMap IPersistentVector Keyword PersistentArrayMap PersistentVector)
           (java.io Writer)))

(defn- write-element! [element ^Writer out]
  (if (or (instance? Long element) (instance? Integer element) (instance? Keyword element))
    (.write out (.toString ^Object element))
    (print-method element out)))

(defn- write-vector! [^PersistentVector elements ^Writer out]
  (.write out "[")
  (dotimes [index (.count elements)]
    (when (pos? index)
      (.write out " "))
    (write-element! (.nth elements index) out))
  (.write out "]"))

(defn- write-map! [^PersistentArrayMap entries ^Writer out]
  (.write out "{")
  (.kvreduce entries
             (fn [^String separator key value]
               (.write out separator)
               (write-element! key out)
               (.write out " ")
               (write-element! value out)
               ", ")
             "")
  (.write out "}"))

(doseq [[type interface write!] [[PersistentVector IPersistentVector write-vector!] [PersistentArrayMap IPersistentMap write-map!]]
        :let [usual (get-method print-method interface)]]
  (defmethod print-method type [value out]
    (if (or *print-length* *print-level* *print-meta* *print-dup* *print-namespace-maps*)
      (usual value out)
      (write! value out))))
