(ns glomers.hops
  "Gives each message in virtual time the delay that pipes, parsers and schedulers give it on the real clock.

  Without it, the replies of two services would hardly ever overtake each other. The simulator's Network has the same job."
  (:require [glomers.patching :refer [wrap!]]
            [glomers.rules :as rules]
            [glomers.seeds :as seeds]
            [glomers.starts :as starts]
            [maelstrom.net :as net])
  (:import (java.util Collection HashMap Queue Random TreeMap)
           (java.util.concurrent PriorityBlockingQueue)
           (java.util.concurrent.locks LockSupport)))

(def ^:private ^Random random (seeds/stream [:hops]))

; The messages that are under way, as a queue and its new envelopes, by the end of their hop. It is also the lock.
(def ^:private ^TreeMap under-way (TreeMap.))

; When the hop of each sender's latest message ends.
(def ^:private ^HashMap latest-ends (HashMap.))

(defn- deliver-due!
  "Queues the messages whose hop is over. Returns the nanoseconds until the next hop ends, or nil if none is under way."
  []
  (locking under-way
    (let [now (System/nanoTime)]
      (loop []
        (when-let [entry (.firstEntry under-way)]
          (if (< now (long (key entry)))
            (- (long (key entry)) now)
            (let [[^Queue queue ^Collection envelopes] (val (.pollFirstEntry under-way))]
              (.addAll queue envelopes)
              (recur))))))))

(def ^:private carrier
  (delay (doto (Thread. ^Runnable (fn []
                                    (while true
                                      (if-let [nanos (deliver-due!)]
                                        (LockSupport/parkNanos (long nanos))
                                        (LockSupport/park))))
                        "glomers hops")
           (.setDaemon true)
           (.start))))

(defn- draw-nanos []
  (+ rules/min-hop-nanos (long (* rules/mean-extra-hop-nanos (- (StrictMath/log (- 1.0 (.nextDouble random))))))))

(defn- begin-hop!
  "A hop ends after that of the sender's previous message, and no two end in the same nanosecond. Returns whether it ends first."
  [sender queue envelopes]
  (locking under-way
    (let [earliest (max (+ (System/nanoTime) (long (draw-nanos))) (long (.getOrDefault latest-ends sender Long/MIN_VALUE)))
          end      (loop [end earliest] (if (.containsKey under-way end) (recur (inc end)) end))]
      (.put latest-ends sender end)
      (.put under-way end [queue envelopes])
      (= end (.firstKey under-way)))))

(defn- with-hops
  "Maelstrom checks, numbers and records a message at once, so a mistake still reaches the sender's thread. An init takes no time,
  because its senders rely on its being queued."
  [send]
  (fn [network {:keys [src dest] :as message}]
    (let [state @network
          queue (get-in state [:queues dest])]
      (if (or (nil? queue) (starts/init? message))
        (send network message)
        (let [intercepted (PriorityBlockingQueue. 1 net/latency-compare)]
          (send (atom (assoc-in state [:queues dest] intercepted)) message)
          (when (begin-hop! src queue intercepted)
            (LockSupport/unpark @carrier))
          network)))))

; The faults also intercept messages, and expect them at once. So this wrapper comes last, once the test has loaded its faults.
(def ^:private installation (delay (wrap! 'maelstrom.net 'send! with-hops)))

(wrap! 'jepsen.core 'run!
       (fn [run]
         (fn [test]
           @installation
           (run test))))
