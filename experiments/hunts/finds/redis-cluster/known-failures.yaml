- experiment: experiment
  signature: lost-element in set (after kill or power-failure)
  why: Two finds lose writes if a node crashes at the handoff of a slot. Another bug could have this signature too.
  since: 8.8.0
