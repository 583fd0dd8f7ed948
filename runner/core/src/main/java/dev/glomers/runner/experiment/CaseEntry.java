package dev.glomers.runner.experiment;

import dev.glomers.bench.support.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A case with its name, before its keys are read. An item of {@code cases} stands for one case for each of its
 * challenges.
 *
 * @param own the keys of the item, without the experiment's defaults
 */
record CaseEntry(String name, Yaml.Mapping own, Optional<ChallengeCase> challenge) {
    private static final String NAME = "name";

    /** @param shared the experiment's defaults for all cases */
    static List<CaseEntry> of(List<Yaml.Mapping> items, Yaml.Mapping shared, ExperimentFiles files) {
        Optional<List<ChallengeCase>> ofAll =
                shared.get(ChallengeCase.KEY).map(value -> ChallengeCase.read(value, files));
        ofAll.ifPresent(challenges -> challenges.forEach(challenge -> challenge.checkWorkload(shared)));
        List<CaseEntry> entries = new ArrayList<>();
        for (Yaml.Mapping item : items) {
            entries.addAll(item.get(ChallengeCase.KEY)
                    .map(value -> ChallengeCase.read(value, files))
                    .or(() -> ofAll)
                    .map(challenges -> ofChallenges(item, challenges))
                    .orElseGet(() -> List.of(withoutChallenge(item))));
        }
        Set<String> taken = new TreeSet<>();
        for (CaseEntry entry : entries) {
            if (!entry.name.isEmpty() && !taken.add(entry.name)) {
                String fix = entry.own.has(NAME) ? "" : "add a name to this case, such as name: second";
                entry.own
                        .get(NAME)
                        .orElse(entry.own)
                        .refuse("\"" + entry.name + "\" a second time", "a name of its own", fix);
            }
        }
        return entries;
    }

    private static CaseEntry withoutChallenge(Yaml.Mapping item) {
        String name = item.required(NAME, "the key name, such as name: 3d", "")
                .map(CaseEntry::readName)
                .orElse("");
        return new CaseEntry(name, item, Optional.empty());
    }

    private static List<CaseEntry> ofChallenges(Yaml.Mapping item, List<ChallengeCase> challenges) {
        Optional<String> given = item.get(NAME).map(CaseEntry::readName);
        List<CaseEntry> entries = new ArrayList<>();
        for (ChallengeCase challenge : challenges) {
            challenge.checkWorkload(item);
            String name = given.map(own -> challenges.size() == 1 ? own : challenge.name() + "-" + own)
                    .orElse(challenge.name());
            entries.add(new CaseEntry(name, item, Optional.of(challenge)));
        }
        return entries;
    }

    private static String readName(Yaml value) {
        String name = value.asText(ExperimentReader.NAME_EXPECTED).orElse("");
        if (!name.isEmpty() && !ExperimentReader.NAME.matcher(name).matches()) {
            value.refuse(ExperimentReader.NAME_EXPECTED, "");
        }
        return name;
    }
}
