package dev.glomers.bench.workload;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.checkers.text.Sentences;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A workload for tests with any options.
 *
 * @param name for people and directories: {@code lock}
 * @param flag what the flag {@code -w} takes for it: the name, a file, or a class in a jar
 * @param definition the text of its YAML file; empty if it is written in Java
 * @param selfTest returns warnings about the bugs that the workload cannot detect with the given options
 * @param servers what an HTTP workload says about the system under test; empty if the workload sends messages
 * @param clientProgram present if the workload sends nothing itself, because the user's program is the client
 * @param functions present if the requests call functions of the user
 * @param jarDirectory where the paths of the checkers' jars in the definition start; empty if it names none
 */
public record NamedWorkload(
        String name,
        String flag,
        Optional<String> definition,
        Function<WorkloadOptions, Workload> source,
        Function<WorkloadOptions, List<Sentences>> selfTest,
        Optional<Servers> servers,
        Optional<ClientProgram> clientProgram,
        Optional<Functions> functions,
        Optional<Path> jarDirectory) {

    /** A workload that sends messages, and has no self-test. */
    public NamedWorkload(
            String name, String flag, Optional<String> definition, Function<WorkloadOptions, Workload> source) {
        this(
                name,
                flag,
                definition,
                source,
                options -> List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public NamedWorkload withFlag(String other) {
        return copy(this, set(NamedWorkload::flag).to(other));
    }

    public NamedWorkload withJarDirectory(Path directory) {
        return copy(this, set(NamedWorkload::jarDirectory).to(Optional.of(directory)));
    }

    /** The service that runs the user's client program or functions, and so is no part of the system under test. */
    public Optional<String> clientService() {
        return clientProgram.map(ClientProgram::service).or(() -> functions.flatMap(Functions::client));
    }

    /** The host names of the servers that the workload mocks. */
    public List<String> mocks() {
        return servers.map(Servers::mocks)
                .or(() -> functions.map(Functions::mocks))
                .orElse(List.of());
    }

    /** Whether it sends pairs of requests in rounds, and not random ops. */
    public boolean sendsPairs() {
        return servers.filter(Servers::getPairs).isPresent();
    }

    public boolean isOfMaelstrom() {
        return Workloads.names().contains(flag);
    }

    public Workload create(WorkloadOptions options) {
        Workload workload = source.apply(options);
        return options.strict() ? workload.withChecker(workload.checker().strict()) : workload;
    }
}
