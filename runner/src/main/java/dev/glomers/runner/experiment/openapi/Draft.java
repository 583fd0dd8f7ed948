package dev.glomers.runner.experiment.openapi;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The generated part of a workload.
 *
 * @param failures why no item of some other resources could be created
 */
record Draft(Setup setup, List<Section> sections, List<Setup.Unusable> failures) {
    private static final int MAX_SECTIONS = 3;
    /** A longer workload is hard to read, and its requests rarely meet. */
    private static final int ENOUGH_REQUESTS = 18;

    private static final int MAX_FAILURES = 8;

    /**
     * Tries resources until a few related ones have worked.
     *
     * @param named for each name that the user gave, the resources that it can mean
     */
    static Draft explore(Resources resources, List<List<Resource>> named, Probe probe) {
        Draft draft = new Draft(new Setup(resources, probe, "probe"), new ArrayList<>(), new ArrayList<>());
        Setup decoys = new Setup(resources, probe, "decoy");
        for (List<Resource> meanings : named) {
            for (Resource resource : meanings) {
                if (draft.add(resource, decoys)) {
                    break;
                }
            }
        }
        List<Resource> open = new ArrayList<>(named.isEmpty() ? resources.testable() : List.of());
        while (!open.isEmpty() && !draft.isFull() && draft.failures.size() < MAX_FAILURES) {
            Resource resource = open.remove(0);
            if (draft.add(resource, decoys)) {
                List<Resource> references = resources.references(resource);
                open.removeIf(other -> other.itemPattern().equals(resource.itemPattern()));
                open.sort(Comparator.comparing((Resource other) -> !references.contains(other))
                        .thenComparing(other -> !other.parentPattern().equals(resource.itemPattern())));
            }
        }
        return draft;
    }

    private boolean isFull() {
        return sections.size() >= MAX_SECTIONS || requests().size() >= ENOUGH_REQUESTS;
    }

    private boolean add(Resource resource, Setup decoys) {
        try {
            if (!resource.parentPattern().isEmpty()) {
                // Within the first parent, an item's global id equals its number, so a read could not tell which it
                // needs.
                decoys.creation(resource);
            }
            sections.add(new ResourceTrial(setup, setup.creation(resource)).run());
            return true;
        } catch (Setup.Unusable e) {
            if (!failures.contains(e)) {
                failures.add(e);
            }
            return false;
        }
    }

    List<Request> requests() {
        return sections.stream().flatMap(section -> section.requests().stream()).toList();
    }

    /** Whether these requests only read, so that the others behave the same without them. */
    boolean onlyRead(Set<String> names) {
        return requests().stream()
                .filter(request -> names.contains(request.name()))
                .allMatch(request -> request.keys().containsKey("read-only"));
    }

    /** @param reasons why each of these requests must go */
    Draft without(Map<String, String> reasons) {
        List<Section> rest = new ArrayList<>(sections);
        reasons.forEach((name, why) -> rest.replaceAll(section -> section.without(name, why)));
        return new Draft(setup, rest, failures);
    }

    /** The items to append to the workload's setup. */
    List<String> setupLines() {
        return setup.requestsFor(requests().stream().map(Request::keys).toList()).stream()
                .flatMap(request -> YamlText.entry("-", request).stream())
                .toList();
    }

    /** The keys {@code requests} and {@code check}. */
    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of("requests:"));
        sections.forEach(section -> lines.addAll(YamlText.indented(section.requestLines())));
        failures.forEach(failure -> lines.add("  " + YamlText.comment("Left out: " + failure.getMessage())));
        lines.add(
                "# Each check has held while the requests ran one at a time, without faults. See docs/reference/checks.md.");
        lines.add("check:");
        sections.forEach(section -> lines.addAll(YamlText.indented(section.checkLines())));
        return lines;
    }
}
