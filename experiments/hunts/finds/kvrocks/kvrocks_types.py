"""Says how to read each of Kvrocks' data types, and serves the requests of experiment.yaml."""

from resp_copies import Copies, Reader

Copies(
    {
        "string": Reader(["GET KEY"]),
        "list": Reader(["LRANGE KEY 0 -1", "LLEN KEY"]),
        "set": Reader(["SMEMBERS KEY", "SCARD KEY"]),
        "zset": Reader(["ZRANGE KEY 0 -1 WITHSCORES", "ZMSCORE KEY a b c d e"]),
        "hash": Reader(["HGETALL KEY"]),
        "bitmap": Reader(["BITCOUNT KEY", "BITPOS KEY 1", "BITPOS KEY 0"]),
        "json": Reader(["JSON.GET KEY"]),
        "bloom": Reader(["BF.MEXISTS KEY 1 2 3 4 5 6 7 8 9"]),
        "hll": Reader(["PFCOUNT KEY"]),
        "digest": Reader(["TDIGEST.MIN KEY", "TDIGEST.MAX KEY"]),
        "series": Reader(["TS.RANGE KEY - +"]),
        "stream": Reader(["XRANGE KEY - +", "XINFO GROUPS KEY", "XPENDING KEY g1"]),
    }
).serve()
