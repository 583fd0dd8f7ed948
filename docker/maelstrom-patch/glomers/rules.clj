(ns glomers.rules
  "The constants that the simulator has too. The class EngineRules describes them, and passes them as system properties.")

(defn- constant
  "The short tests that build the image pass no constants, and neither does Glomers 1.7. Such a rule then has no effect."
  [property neutral]
  (if-let [text (System/getProperty (str "glomers.rules." property))]
    (Double/parseDouble text)
    neutral))

(def min-hop-nanos (long (constant "min-hop-nanos" 0)))
(def mean-extra-hop-nanos (long (constant "mean-extra-hop-nanos" 0)))
(def block-bytes (long (constant "block-bytes" Integer/MAX_VALUE)))
(def early-read-share (double (constant "early-read-share" 0)))
(def late-read-share (double (constant "late-read-share" 0)))
(def wake-up-nanos (long (constant "wake-up-nanos" 0)))
(def after-init-nanos (long (constant "after-init-nanos" 0)))
(def lateness-share (double (constant "lateness-share" 0)))
(def max-mean-lateness-nanos (long (constant "max-mean-lateness-nanos" 0)))
