- experiment: scale-down
  signature: duplicate-effect (after rolling-restart)
  why: See results/studies/finds/artemis-scale-down-redistribution.md.
  since: 2026-12-31
