package dev.glomers.runner.programs.choice;

import dev.glomers.runner.programs.project.Project;
import dev.glomers.runner.programs.project.Projects;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * What a program's path says about the challenge that it solves.
 *
 * @param path relative to the directory of all programs, and without the file's extension
 * @param letter that of a challenge, if only it tells the name from a sibling's; otherwise empty
 */
record ProgramName(String path, String letter) {
    private static final Pattern WORD = Pattern.compile("[A-Z]?[a-z]+|[A-Z]+(?![a-z])");
    /** {@code 3d}, {@code 03-d}, {@code challenge3de}, and {@code 5c2} for a second solution of 5c */
    private static final Pattern NUMBERED =
            Pattern.compile("(?<![0-9])0*([0-9]{1,3})(?:[-_./]?([a-f]{1,6})(?=[0-9]?(?![a-z0-9]))|(?![0-9]))");

    /** The {@code 3b} of {@code Challenge3bBroadcast}. */
    private static final Pattern ID_BEFORE_WORD = Pattern.compile("[0-9][a-fA-F](?=[A-Z][a-z])");

    /** The titles of 3d and 3e end in Part I and Part II, which solvers also write as {@code part-2} or {@code PartTwo}. */
    private static final Pattern PART = Pattern.compile("(?i)(efficient[a-z_ ,/-]*?)(?:(0?1|one)|0?2|two)(?![a-z0-9])");

    /** Other forms and misspellings of "efficient", which is often all that marks a solution of 3d, 3e or 5c. */
    private static final Pattern EFFICIENT = Pattern.compile("([Ee])f+[ie]+c[iea]+n(?:t|cy)");

    /** Shorter words, such as {@code id} and {@code log}, are inside too many other words, and so is {@code count}. */
    private static final int MIN_INNER_WORD_LENGTH = 5;

    /** How well a name fits a challenge, from worst to best. */
    enum Fit {
        /** The name is that of another challenge with the same workload, such as 3b for 3d. */
        OTHER_CHALLENGE,
        /** The name says nothing about the workload. */
        NONE,
        /** The name has the challenge's number or a word for its workload. */
        WORKLOAD,
        /** The name has words of the challenge's title, such as {@code single} or {@code efficient}. */
        TITLE,
        /** The name has the challenge's id, such as {@code 3d} or {@code broadcast-d}. */
        ID
    }

    static ProgramName of(Path directory, Path program) {
        // Our directory for built programs would separate the two words of broadcast/b.
        String path = directory
                .relativize(Projects.plainPath(program))
                .toString()
                .replace(Project.PROGRAMS + "/", "")
                .replaceFirst("(?:\\ba\\.out|\\.[a-z]+)$", "");
        String spelled = EFFICIENT.matcher(path).replaceAll("$1fficient");
        String split = ID_BEFORE_WORD.matcher(spelled).replaceAll("$0-");
        return new ProgramName(PART.matcher(split).replaceAll(part -> part.group(2) == null ? "$1-ii" : "$1-i"), "");
    }

    /**
     * This name beside those of the other programs for its workload. Alone, the c of {@code broadcast/sol-c} may mean
     * anything. Beside {@code broadcast/sol-b}, it means 3c. But {@code 3d-a} and {@code 3d-b} are two solutions of 3d.
     *
     * @param challenges all of that workload
     */
    ProgramName among(Collection<ProgramName> names, List<Challenge> challenges) {
        List<String> letters = challenges.stream()
                .filter(challenge -> challenge.letters().length() == 1)
                .filter(challenge -> fit(challenge, challenges) != Fit.OTHER_CHALLENGE)
                .map(Challenge::letters)
                .toList();
        for (String own : letters) {
            for (String other : letters) {
                if (!own.equals(other) && names.stream().anyMatch(name -> differsOnlyIn(own, name, other))) {
                    return new ProgramName(path, own);
                }
            }
        }
        return this;
    }

    /** Whether the other path is this one with the other letter at the end of some words. */
    private boolean differsOnlyIn(String ownLetter, ProgramName other, String otherLetter) {
        if (path.length() != other.path.length() || path.equals(other.path)) {
            return false;
        }
        for (int i = 0; i < path.length(); i++) {
            boolean endsWord = i + 1 == path.length() || !Character.isLowerCase(path.charAt(i + 1));
            boolean areTheLetters = path.regionMatches(true, i, ownLetter, 0, 1)
                    && other.path.regionMatches(true, i, otherLetter, 0, 1);
            if (path.charAt(i) != other.path.charAt(i) && !(endsWord && areTheLetters)) {
                return false;
            }
        }
        return true;
    }

    /** The words of a text in lower case: {@code UniqueIds_2} has unique and ids. */
    static List<String> words(String text) {
        return WORD.matcher(text)
                .results()
                .map(word -> word.group().toLowerCase(Locale.ROOT))
                .toList();
    }

    /** @param siblings all challenges of the experiment with the same workload */
    Fit fit(Challenge challenge, List<Challenge> siblings) {
        if (hasId(challenge)) {
            return Fit.ID;
        }
        // Several workloads have a challenge for a single node, so a title only counts together with its workload.
        boolean hasWorkload = hasWorkloadWord(challenge) || hasNumber(challenge);
        List<String> own = titleWords(challenge);
        // A name can go on to a later challenge, as "fault-tolerant-efficient" does. But a longer title rules out those
        // that it contains, and earlier ones, whose words only describe it.
        boolean hasFullerTitle = hasWorkload
                && siblings.stream().anyMatch(sibling -> {
                    List<String> other = titleWords(sibling);
                    boolean isLater = siblings.indexOf(sibling) > siblings.indexOf(challenge);
                    return other.size() > own.size() && (isLater || other.containsAll(own));
                });
        if (siblings.stream().anyMatch(this::hasId) || hasFullerTitle) {
            return Fit.OTHER_CHALLENGE;
        }
        if (hasWorkload && !own.isEmpty()) {
            return Fit.TITLE;
        }
        return hasWorkload ? Fit.WORKLOAD : Fit.NONE;
    }

    /** Whether it has the challenge's id or a word for its workload. A number alone can be a chapter of a tutorial. */
    boolean isClearlyFor(Challenge challenge) {
        return hasId(challenge) || hasWorkloadWord(challenge);
    }

    boolean isOfKnownChallenge() {
        return Challenge.OF_GOSSIP_GLOMERS.stream().anyMatch(this::isClearlyFor);
    }

    private boolean hasWorkloadWord(Challenge challenge) {
        return wordsFor(challenge).stream().anyMatch(challenge.workloadWords()::contains);
    }

    /** The words of the path, with a compound such as {@code multibroadcast} split at the workload's word. */
    private List<String> wordsFor(Challenge challenge) {
        String text = String.join(" ", words(path));
        for (String word : challenge.workloadWords()) {
            if (word.length() >= MIN_INNER_WORD_LENGTH && !word.equals("count")) {
                text = text.replace(word, " " + word + " ");
            }
        }
        return words(text);
    }

    private boolean hasNumber(Challenge challenge) {
        return numbered().stream().anyMatch(found -> found.group(1).equals(challenge.number()));
    }

    private boolean hasId(Challenge challenge) {
        String letters = challenge.letters();
        if (letters.isEmpty()) {
            return false;
        }
        if (letters.equals(letter)) {
            return true;
        }
        boolean followsNumber = numbered().stream()
                .anyMatch(found -> found.group(1).equals(challenge.number())
                        && found.group(2) != null
                        && found.group(2).contains(letters));
        List<String> words = words(path);
        for (int i = 1; i < words.size(); i++) {
            boolean isPart = challenge.workloadWords().contains(words.get(i - 1))
                    || (words.get(i - 1).equals("part") && (hasWorkloadWord(challenge) || hasNumber(challenge)));
            if (isPart && words.get(i).equals(letters)) {
                return true;
            }
        }
        // A package of Go or Java has no separators, as in broadcastb.
        return followsNumber || words.contains(challenge.workload() + letters);
    }

    /** The words of the title that the name has. It may join them, as in {@code faulttolerant} or {@code multinode}. */
    List<String> titleWords(Challenge challenge) {
        List<String> words = wordsFor(challenge);
        List<String> title = challenge.ownWords();
        if (words.contains(String.join("", title))) {
            return title;
        }
        return title.stream()
                .filter(word -> words.contains(word) || words.contains(word + "node"))
                .toList();
    }

    private List<MatchResult> numbered() {
        return NUMBERED.matcher(path.toLowerCase(Locale.ROOT)).results().toList();
    }
}
