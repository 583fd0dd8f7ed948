package dev.glomers.bench.explain.causes;

import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.MissingValue;
import dev.glomers.checkers.text.Sentences;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The cause that the messages show, and the lost element of a set that it tells of. */
public record Diagnosis(Sentences sentences, Optional<MissingValue> subject) {
    static Diagnosis of(Sentences sentences) {
        return new Diagnosis(sentences, Optional.empty());
    }

    static Diagnosis about(MissingValue subject, Sentences sentences) {
        return new Diagnosis(sentences, Optional.of(subject));
    }

    /** The cause, with advice on the second line. */
    public String text() {
        return sentences.text();
    }

    /** Moves the finding about the subject to the front, since the story and the pictures follow the first one. */
    public List<Finding> leading(List<Finding> findings) {
        return findings.stream()
                .sorted(Comparator.comparing(finding -> !isAboutSubject(finding)))
                .toList();
    }

    private boolean isAboutSubject(Finding finding) {
        return subject.isPresent()
                && finding.missing().map(MissingValue::value).equals(subject.map(MissingValue::value));
    }
}
