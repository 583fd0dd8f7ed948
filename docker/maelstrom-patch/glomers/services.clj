(ns glomers.services
  "The option --stale-reads, whose rule the class StaleReads explains.

  Maelstrom's own code still gives each answer. This only chooses among the numbers that it could have drawn."
  (:require [glomers.patching :refer [wrap!]]
            [maelstrom.service :as service]))

(def ^:private max-old-answers 3)

; The number of states that seq-kv keeps.
(def ^:private kept-states 32)

; The counts say how often each request was sent since the last moment at which no client waited.
(def ^:private waiting (atom {:clients 0, :counts {}}))

(defn- without-client [{:keys [clients] :as state}]
  (if (= 1 clients)
    {:clients 0, :counts {}}
    (update state :clients dec)))

(wrap! 'maelstrom.client 'rpc!
       (fn [call]
         (fn [client dest body & timeout]
           (if (#{"init" "topology" "poll"} (name (:type body)))
             (apply call client dest body timeout)
             (try
               (swap! waiting update :clients inc)
               (apply call client dest body timeout)
               (finally (swap! waiting without-client)))))))

(defn- old?!
  "Counts a request, and returns whether it gets the oldest answer."
  [id {:keys [src body]}]
  (let [request [id src (:type body) (:key body)]
        state   (swap! waiting #(cond-> % (pos? (:clients %)) (update-in [:counts request] (fnil inc 0))))]
    (<= 1 (get-in state [:counts request] 0) max-old-answers)))

; A function that takes the place of rand-int while a store handles a request.
(def ^:private ^:dynamic *draw* nil)

(wrap! 'clojure.core 'rand-int
       (fn [shared]
         (fn [limit]
           ((or *draw* shared) limit))))

(defn- sequential
  "The store draws one of the states from the last that the node has seen to the newest."
  [store]
  (reify service/MutableService
    (handle! [_ message]
      (binding [*draw* (if (old?! "seq-kv" message) #(max 0 (- % kept-states)) dec)]
        (service/handle! store message)))))

(defn- eventual
  "The store draws one of its two replicas."
  [store]
  (let [last-written (atom {})]
    (reify service/MutableService
      (handle! [_ {:keys [body] :as message}]
        (let [newest   (get @last-written (:key body))
              replica  (if (and (old?! "lww-kv" message) (= "read" (:type body)) newest) (- 1 newest) (rand-int 2))
              response (binding [*draw* (constantly replica)] (service/handle! store message))]
          (when (#{"write_ok" "cas_ok"} (:type response))
            (swap! last-written assoc (:key body) replica))
          response)))))

(wrap! 'maelstrom.service 'default-services
       (fn [create]
         (fn [test]
           (-> (create test)
               (update "seq-kv" sequential)
               (update "lww-kv" eventual)))))
