package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Decides whether the image of a service is built or taken from the engine, and translates that into our keys. */
final class ImageChoice {
    static final String IMAGE = "image";
    static final String BUILD = "build";

    private static final String PULL_POLICY = "pull_policy";

    private final Support support;
    private final Notices notices;

    /** The services that have a build, by the names that Compose gives to its result. */
    private final Map<String, Project.Service> builders = new TreeMap<>();

    ImageChoice(Project project, Support support, Notices notices) {
        this.support = support;
        this.notices = notices;
        project.services().forEach((name, service) -> {
            if (isBuilt(service)) {
                List<String> tags = new ArrayList<>();
                tags.add(Trees.textAt(service.keys(), IMAGE).orElse(project.name() + "-" + name));
                Trees.valuesAt(Trees.mapAt(service.keys(), BUILD), "tags").forEach(tag -> tags.add(tag.text()));
                tags.forEach(tag -> builders.putIfAbsent(withoutDefaultTag(tag), service));
            }
        });
    }

    private static String withoutDefaultTag(String image) {
        return image.replaceFirst(":latest$", "");
    }

    /**
     * Beside {@code build}, {@code image} only names the result, since a test is about the source. But Compose pulls
     * that name if the policy says so, and it needs no source then.
     */
    private static boolean isBuilt(Project.Service service) {
        Yaml.Mapping keys = service.keys();
        if (Trees.get(keys, BUILD).isEmpty()) {
            return false;
        }
        Yaml.Mapping build = Trees.mapAt(keys, BUILD);
        String policy = Trees.textAt(keys, PULL_POLICY).orElse("");
        if (Trees.get(keys, IMAGE).isEmpty() || policy.equals(BUILD) || build.has("dockerfile_inline")) {
            return true;
        }
        Yaml dockerfile = Trees.nonEmpty(build, "dockerfile").orElse(Trees.text(build.position(), "Dockerfile"));
        return !policy.equals("always")
                && Trees.path(context(service), Path.of("/"))
                        .flatMap(context -> Trees.path(dockerfile, context))
                        .filter(Files::isRegularFile)
                        .isPresent();
    }

    private static Yaml context(Project.Service service) {
        Yaml.Mapping build = Trees.mapAt(service.keys(), BUILD);
        return Trees.get(build, "context")
                .orElse(Trees.text(build.position(), service.directory().toString()));
    }

    /** Returns a map with {@code build}, or with {@code image} and perhaps {@code pull}. */
    Yaml.Mapping of(String name, Project.Service service) {
        Yaml.Mapping keys = service.keys();
        if (isBuilt(service)) {
            return Trees.map(BUILD, build(name, service));
        }
        Optional<Yaml> image = Trees.get(keys, IMAGE);
        if (image.isEmpty()) {
            if (!keys.has("provider")) {
                keys.position().refuseWhole("neither image nor build", "one of them", "");
            }
            return Trees.emptyMap(keys.position());
        }
        // A registry would not have the image that another service builds, or a stranger's with the same name.
        Project.Service builder =
                builders.get(withoutDefaultTag(Trees.textAt(keys, IMAGE).orElse("")));
        if (builder != null) {
            return Trees.map(BUILD, build(name, builder));
        }
        Yaml.Mapping result = Trees.map(IMAGE, image.get());
        return pull(keys).map(policy -> Trees.with(result, "pull", policy)).orElse(result);
    }

    private Optional<Yaml> pull(Yaml.Mapping keys) {
        Optional<Yaml> written = Trees.nonEmpty(keys, PULL_POLICY);
        if (written.isEmpty()) {
            return written;
        }
        String policy = Trees.textAt(keys, PULL_POLICY).orElse("");
        if (policy.matches("always|never")) {
            return written;
        }
        if (policy.matches("daily|weekly|refresh|every_\\w+")) {
            notices.add(Notices.Reason.NO_EFFECT, PULL_POLICY);
        } else if (!policy.matches("missing|if_not_present|build")) {
            written.get().refuse("always, never, missing, build, daily, weekly or every_DURATION", "");
        }
        return Optional.empty();
    }

    private Yaml build(String name, Project.Service service) {
        Yaml.Mapping build = Trees.mapAt(service.keys(), BUILD);
        support.check(BUILD, build, name);
        Yaml context = context(service);
        if (LongForms.isRemote(context)) {
            support.refuse(
                    context.position(),
                    new Unsupported(name, "a remote build context", Optional.empty()),
                    "build the image, and name it below services in the experiment");
        }
        Yaml.Mapping result = Trees.map("context", context)
                .over(build.only(key -> List.of("dockerfile", "target").contains(key)
                        && Trees.nonEmpty(build, key).isPresent()));
        Yaml.Mapping arguments = service.variables().resolved(Trees.mapAt(build, "args"));
        return arguments.entries().isEmpty() ? result : Trees.with(result, "args", Trees.literal(arguments));
    }
}
