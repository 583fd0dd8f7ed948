(ns glomers.starts
  "Gives the start of a test in virtual time the order that it has on the real clock, where starting a process takes time."
  (:require [glomers.patching :refer [wrap!]]
            [glomers.rules :as rules])
  (:import (java.util.concurrent CountDownLatch TimeUnit)))

; Maelstrom waits as long for an init_ok, so the test has failed by then.
(def ^:private max-wait-seconds 10)

; This counts the nodes whose init is not in their queue yet. The first init tells how many there are.
(def ^:private uninitialized (promise))

(defn init?
  "Whether this is the message with which Maelstrom initializes a node."
  [{:keys [src body]}]
  (and (= "init" (:type body)) (re-matches #"c\d+" src)))

; A node's message to a peer waits until every node has its init, since the peer may not even be on the network before.
(wrap! 'maelstrom.net 'send!
       (fn [send]
         (fn [network {:keys [^String dest body] :as message}]
           (cond (init? message)
                 (do (deliver uninitialized (CountDownLatch. (count (:node_ids body))))
                     (let [result (send network message)]
                       (.countDown ^CountDownLatch @uninitialized)
                       result))

                 (and (realized? uninitialized) (not (.startsWith dest "c")))
                 (do (.await ^CountDownLatch @uninitialized max-wait-seconds TimeUnit/SECONDS)
                     (send network message))

                 :else (send network message)))))

(wrap! 'maelstrom.client 'send+recv!
       (fn [call]
         (fn [client message timeout-ms]
           (let [response (call client message timeout-ms)]
             (when (= "init" (:type (:body message)))
               (.sleep TimeUnit/NANOSECONDS rules/after-init-nanos))
             response))))
