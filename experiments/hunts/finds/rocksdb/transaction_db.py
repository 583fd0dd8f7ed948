"""Keeps each number as a key in a TransactionDB with the default options, and syncs each commit. It uses RocksDB's C API."""

import ctypes
import sys
from ctypes import byref, c_char_p, c_size_t, c_void_p

VALUE = b"x" * 1000
library = ctypes.CDLL(f"{sys.prefix}/lib/librocksdb.so")


def call(name: str, *arguments: object) -> c_void_p:
    function = library[f"rocksdb_{name}"]
    function.restype = c_void_p
    return c_void_p(function(*arguments))


def checked(name: str, *arguments: object) -> c_void_p:
    """Calls a function whose last argument receives an error."""
    error = c_char_p()
    result = call(name, *arguments, byref(error))
    if error.value:
        raise OSError(error.value.decode())
    return result


class Numbers:
    def __init__(self, directory: str) -> None:
        options, self.synced = call("options_create"), call("writeoptions_create")
        call("options_set_create_if_missing", options, 1)
        call("writeoptions_set_sync", self.synced, 1)
        self.db = checked("transactiondb_open", options, call("transactiondb_options_create"), directory.encode())

    def add(self, number: int) -> None:
        key = number.to_bytes(8, "big")
        checked("transactiondb_put", self.db, self.synced, key, c_size_t(len(key)), VALUE, c_size_t(len(VALUE)))

    def read(self) -> list[int]:
        keys, numbers = call("transactiondb_create_iterator", self.db, call("readoptions_create")), []
        call("iter_seek_to_first", keys)
        while library.rocksdb_iter_valid(keys) & 1:
            numbers.append(int.from_bytes(ctypes.string_at(call("iter_key", keys, byref(c_size_t())), 8), "big"))
            call("iter_next", keys)
        checked("iter_get_error", keys)
        call("iter_destroy", keys)
        return numbers


if __name__ == "__main__":
    import glomers

    db = Numbers(sys.argv[1])
    glomers.serve(db.add, db.read)
