package dev.glomers.bench.serial;

import dev.glomers.bench.nemesis.Fault;
import java.util.List;

/** A kill or a power failure of some nodes. */
record Crash(Fault fault, List<String> nodes) {}
