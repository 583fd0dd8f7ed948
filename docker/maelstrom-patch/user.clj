; Clojure loads this file before Maelstrom's own code, if it is on the class path. README.md describes the parts.

; These come first, because they keep libraries from loading.
(require 'glomers.shortcuts)
(require 'glomers.seeds)

(when glomers.patching/known-release?
  (require 'glomers.readers 'glomers.teardown 'glomers.nemeses)
  (when (Boolean/getBoolean "glomers.traced")
    (require 'glomers.pipes 'glomers.starts 'glomers.hops 'glomers.lateness))
  (when (System/getenv "GLOMERS_STORAGE")
    (require 'glomers.launch))
  ; This comes last, because glomers.launch replaces a function that it wraps.
  (require 'glomers.logs))

(when (System/getProperty "glomers.patch-problems")
  (require 'glomers.check))
