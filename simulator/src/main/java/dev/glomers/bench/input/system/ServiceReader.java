package dev.glomers.bench.input.system;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.Stop;
import dev.glomers.bench.plan.Supervision;
import dev.glomers.bench.plan.Supervision.Restart;
import dev.glomers.bench.process.program.NodeVariables;
import dev.glomers.bench.support.TimeWithUnit;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.workload.NamedWorkload;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Reads one service, and reports its mistakes.
 *
 * @param directory the base of relative paths
 * @param workload empty if it has mistakes, or does not matter to the caller
 */
record ServiceReader(Path directory, Optional<NamedWorkload> workload) {
    private static final int MAX_COUNT = 100;
    private static final String COMMAND = "a list of a program and its arguments";
    private static final String VARIABLE = "[^=\\x00]+";

    /** The result is incomplete or empty after a mistake. */
    Optional<Role> read(String name, Yaml.Mapping own, boolean isOnlyService) {
        own.allowOnly(ServiceKeys.SERVICE.names(), ServiceReader::keyOfCompose);
        Optional<ReadyMade> used =
                own.get("use").flatMap(ImageKeys.areIn(own) ? ReadyMade::readForImage : ReadyMade::read);
        if (own.has("use") && used.isEmpty()) {
            return Optional.empty();
        }
        Yaml.Mapping all = used.map(readyMade -> own.over(readyMade.keys())).orElse(own);
        Optional<ImageKeys> image = ImageKeys.areIn(all) ? ImageKeys.read(all, directory) : Optional.empty();
        ReadinessReader readiness = new ReadinessReader(workload);
        Optional<Readiness> check = readiness.ownCheck(all, image.map(ImageKeys::config));
        boolean servesClients = servesClients(name, all, isOnlyService);
        boolean mayExit = all.get("may-exit").flatMap(Yaml::asBoolean).orElse(false) && !servesClients;
        Supervision supervision = supervision(mayExit, all, image);
        if (check.orElse(null) instanceof Readiness.Exit && supervision.restart() == Restart.ALWAYS) {
            all.get("restart").orElseThrow().refuse("always, for a service that exits", "never or on-failure", "");
        }
        int count = ServiceKeys.SERVICE
                .valueIn(all, "count")
                .asNumber(1, MAX_COUNT)
                .orElse(1L)
                .intValue();
        List<String> aliases = aliases(all);
        Optional<List<String>> after = after(all);
        Optional<Launch.AsProcess> launch = ImageKeys.areIn(all)
                ? image.flatMap(keys -> keys.launch(all, environment(all, used), CommandReader.user(all)))
                : launch(all, used);
        if (launch.isEmpty() || !name.matches(Role.NAME)) {
            return Optional.empty();
        }
        return Optional.of(new Role(
                name,
                count,
                launch.get().withSupervision(supervision),
                readiness.choose(check, servesClients),
                servesClients,
                aliases,
                after));
    }

    /** If the workload names its client, that service gets the ops, and no other. */
    private boolean servesClients(String name, Yaml.Mapping service, boolean isOnlyService) {
        boolean isMarked =
                service.get("serves-clients").flatMap(Yaml::asBoolean).orElse(isOnlyService);
        return workload.flatMap(NamedWorkload::clientService).map(name::equals).orElse(isMarked);
    }

    private static Optional<List<String>> after(Yaml.Mapping service) {
        if (service.get("after").orElse(null) instanceof Yaml.Sequence list
                && list.items().isEmpty()) {
            return Optional.of(List.of());
        }
        return service.get("after")
                .map(list -> list.asList("a list of services").stream()
                        .flatMap(item -> item.asText("the name of a service").stream())
                        .toList());
    }

    private static Supervision supervision(boolean mayExit, Yaml.Mapping service, Optional<ImageKeys> image) {
        return new Supervision(
                ImageKeys.areIn(service)
                        ? texts(
                                service,
                                "files",
                                Supervision.FILE_NAME + "|" + Supervision.PATH_IN_IMAGE,
                                "a file name or an absolute path")
                        : texts(service, "files", Supervision.FILE_NAME, "a file name without a directory"),
                service.text("init", "a shell script").map(NodeVariables::ofService),
                restart(service),
                mayExit,
                stop(service, image));
    }

    private static Stop stop(Yaml.Mapping service, Optional<ImageKeys> image) {
        Function<String, Optional<String>> signal =
                text -> Optional.of(text).filter(name -> Stop.numberOf(name).isPresent());
        return new Stop(
                service.get("stop-signal")
                        .flatMap(value -> value.asParsed(Stop.EXPECTED_SIGNAL, signal))
                        .or(() -> image.map(keys -> keys.config().stopSignal()).flatMap(signal))
                        .orElse(Stop.DEFAULT.signal()),
                service.get("stop-grace-period")
                        .flatMap(value -> value.asParsed(TimeWithUnit.EXPECTED, TimeWithUnit::parse))
                        .orElse(Stop.DEFAULT.gracePeriod()),
                service.get("init-process").flatMap(Yaml::asBoolean).orElse(false));
    }

    static List<String> words(Yaml list) {
        return texts(CommandReader.words(list, COMMAND));
    }

    private static List<String> texts(List<Yaml.Scalar> words) {
        return words.stream().map(word -> NodeVariables.ofService(word.text())).toList();
    }

    private static List<String> aliases(Yaml.Mapping service) {
        return service.get("aliases").stream()
                .flatMap(list -> list.asList("a list of host names").stream())
                .flatMap(item ->
                        item
                                .asParsed(
                                        "a host name",
                                        text -> Optional.of(text).filter(alias -> alias.matches(Role.ALIAS)))
                                .stream())
                .distinct()
                .toList();
    }

    private static SortedMap<String, String> environment(Yaml.Mapping all, Optional<ReadyMade> used) {
        SortedMap<String, String> environment = new TreeMap<>();
        used.ifPresent(readyMade -> environment.putAll(environment(readyMade.keys())));
        environment.putAll(environment(all));
        return environment;
    }

    private static String keyOfCompose(String key) {
        return switch (key) {
            case "environment" -> "write env";
            case "depends_on" -> "write after";
            case "healthcheck" -> "write ready";
            case "working_dir" -> "write cwd";
            case "replicas", "scale" -> "write count";
            case "ports", "expose" -> "remove it, since each node has an address of its own";
            default -> "";
        };
    }

    private Optional<Launch.AsProcess> launch(Yaml.Mapping all, Optional<ReadyMade> used) {
        ImageKeys.ONLY_WITH_IMAGE.stream()
                .filter(all::has)
                .forEach(
                        key -> all.key(key).refuse(key + " without an image", "image or build beside it", "remove it"));
        if (!all.has("command")
                && !ServiceKeys.SERVICE.names().containsAll(all.entries().keySet())) {
            // The unknown key has been reported, and may be a misspelled command, image or use.
            return Optional.empty();
        }
        List<Yaml.Scalar> words = all.required(
                        "command", COMMAND, "add command: [./my-server], image: NAME or use: postgres")
                .map(list -> CommandReader.words(list, COMMAND))
                .orElse(List.of());
        CommandReader reader = CommandReader.ofExperiment(directory);
        Optional<Path> cwd = reader.workingDirectory(ServiceKeys.SERVICE.valueIn(all, "cwd"), true);
        if (words.isEmpty() || cwd.isEmpty()) {
            return Optional.empty();
        }
        Optional<Path> programs = used.flatMap(ReadyMade::directory);
        SortedMap<String, String> environment = new TreeMap<>();
        programs.ifPresent(first -> environment.put("PATH", first + ":/usr/bin:/bin"));
        environment.putAll(environment(all, used));
        Optional<String> user = CommandReader.user(all);
        List<String> arguments = texts(words.subList(1, words.size()));
        return (all.has("cwd") ? new CommandReader(cwd.get(), "cwd") : reader)
                .program(words.get(0), programs)
                .map(program -> new Launch.AsProcess(program, arguments, cwd, environment, directory, user));
    }

    private static SortedMap<String, String> environment(Yaml.Mapping service) {
        return texts(service, "env", VARIABLE, "the name of an environment variable");
    }

    private static SortedMap<String, String> texts(
            Yaml.Mapping map, String key, String namePattern, String nameExpected) {
        SortedMap<String, String> texts = CommandReader.texts(map, key, namePattern, nameExpected);
        texts.replaceAll((name, text) -> NodeVariables.ofService(text));
        return texts;
    }

    private static Restart restart(Yaml.Mapping service) {
        return ServiceKeys.SERVICE
                .valueIn(service, "restart")
                .asParsed(
                        "never, on-failure or always",
                        text -> Arrays.stream(Restart.values())
                                .filter(each -> each.label().equals(text))
                                .findFirst())
                .orElse(Restart.NEVER);
    }
}
