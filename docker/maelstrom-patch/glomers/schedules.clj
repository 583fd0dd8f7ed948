(ns glomers.schedules
  "The times and values of the ops of the nemesis, without any state. A test compares them with those of the simulator."
  (:require [glomers.behaviours :as behaviours]))

(def shapes
  "The values of --partition-shape, and their names in a history."
  {"one" :one, "halves" :majority, "ring" :majorities-ring, "bridge" :bridge, "link" :link})

(def ^:private order [:partition :partition-one-way :duplicate :loss :slow :pause :kill])

(defn- functions
  "The functions of the ops that begin and end a fault."
  [fault]
  (case fault
    :pause [:pause :resume]
    :kill  [:kill :start]
    (mapv #(keyword (str % (name fault))) ["start-" "stop-"])))

(defn- nanos [seconds]
  (Math/round (* 1e9 (double seconds))))

(defn- regular-value [fault turn shape]
  (case fault
    :partition         (shapes shape :one)
    :partition-one-way [:one (if (even? turn) :inbound :outbound)]
    (:pause :kill)     :one
    [:one (second (peek (behaviours/values fault)))]))

(defn regular-ops
  "All ops of --nemesis-timing regular, for the options of a test. The class RegularSchedule describes them."
  [{:keys [nemesis nemesis-interval time-limit partition-shape]}]
  (let [faults   (filter nemesis order)
        longest  (quot (nanos time-limit) (* 2 (count faults)))
        interval (max 1 (min (nanos nemesis-interval) longest))
        turns    (for [turn (range (quot longest interval)), fault faults] [turn fault])]
    (mapcat (fn [[turn fault] start]
              (let [[begin end] (functions fault)]
                [{:type :info, :time start, :f begin, :value (regular-value fault turn partition-shape)}
                 {:type :info, :time (+ start interval), :f end, :value (when (#{:pause :kill} fault) :all)}]))
            turns
            (iterate #(+ % (* 2 interval)) (quot interval 2)))))

(defn- sure-periods
  "The beginnings and ends of a fault among these ops. In a small cluster, some targets have no node."
  [fault ops {:keys [nodes time-limit]}]
  (let [unsure (cond-> #{:minority-third}
                 (< (count nodes) 3) (conj :majorities-ring)
                 (< (count nodes) 2) (conj :minority))]
    (for [[{:keys [time value]} end] (partition-all 2 (filter (comp (set (functions fault)) :f) ops))
          :when (not (unsure (if (vector? value) (first value) value)))]
      [time (:time end (nanos time-limit))])))

(defn fair-chance?
  "Whether these ops give a fault enough time to meet something, by the rule of the class FaultSeeds."
  [fault ops {:keys [nemesis-interval time-limit] :as options}]
  (let [periods (sure-periods fault ops options)]
    (if (= :kill fault)
      (boolean (some (fn [[_ end]] (< end (nanos (* 0.8 time-limit)))) periods))
      (>= (reduce + (map (fn [[start end]] (- end start)) periods))
          (nanos (min nemesis-interval (* 0.2 time-limit)))))))
