- experiment: experiment
  signature: "crashed in kv: exit status 1 after: Failed to open the database: Corruption: * (after power-failure)"
  why: A replica does not sync the files of a full synchronization.
  since: 2026-12-31
