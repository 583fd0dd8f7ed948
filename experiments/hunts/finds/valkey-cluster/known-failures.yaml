- experiment: experiment
  signature: "crashed in db: SIGABRT, following: assertion at server.c:3604"
  why: A target crashes if an import ends while its writes are paused. system.json has the link.
  since: 9.1.0
