(ns glomers.teardown
  "At the end of a test, Maelstrom removes the nodes from its network before it stops the services. It crashes if a service
  then answers a node, as can happen to any node that polls one."
  (:require [glomers.patching :refer [wrap!]]))

(def ^:private services #{"lin-kv" "lin-tso" "lww-kv" "seq-kv"})

(wrap! 'maelstrom.net 'send!
       (fn [send]
         (fn [network {:keys [src dest] :as message}]
           (if (and (services src) (not (contains? (:queues @network) dest)))
             network
             (send network message)))))
