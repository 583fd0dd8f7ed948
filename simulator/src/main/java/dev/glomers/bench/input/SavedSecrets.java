package dev.glomers.bench.input;

import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Where a replay finds the values for which the plan has only [secret:NAME].
 *
 * @param source the experiment, the workload or the file of variables; missing if the shell or Java code had the values
 * @param checksums for each name, a private checksum that shows whether the value has changed
 */
record SavedSecrets(Optional<Path> source, SortedMap<String, String> checksums) {}
