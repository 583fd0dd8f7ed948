- signature: "crashed in zk: IOException at QuorumPeer.java:*, saying: The current epoch # is older than the last zxid #"
  why: A follower cannot restart if it crashes before it has stored a new epoch (ZOOKEEPER-2354).
  since: 2026-12-31
