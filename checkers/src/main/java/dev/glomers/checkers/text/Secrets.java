package dev.glomers.checkers.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The secrets that this process has read. Whoever reads one adds it here, and whoever shows, shortens or archives a
 * text masks it first. The list belongs to the process and not to a test, since all tests share a terminal and an archive.
 * Nodes, clients and checkers always get the real values.
 */
public final class Secrets {
    private static final Pattern QUOTATION = Pattern.compile("\"(?:[^\"\\\\\n]++|\\\\.)*+\"");

    /** The secret that was read last is at the end. */
    private static final Set<Secret> KNOWN = new LinkedHashSet<>();

    private static final Set<String> NAMES = new TreeSet<>();
    private static volatile List<Spelling> spellings = List.of();

    /** Null until a service has issued a token. */
    private static volatile @Nullable IssuedTokens issued;

    private Secrets() {}

    public static synchronized void add(Collection<Secret> secrets) {
        List<Spelling> all = new ArrayList<>(spellings);
        for (Secret secret : secrets) {
            for (Secret part : secret.withParts()) {
                boolean isNew = !KNOWN.remove(part);
                KNOWN.add(part);
                if (isNew && isMasked(part)) {
                    all.addAll(Spelling.of(part));
                } else if (isNew && part.isShortCredential() && !isExempt(part.value())) {
                    all.add(Spelling.labeled(part));
                }
            }
        }
        spellings = List.copyOf(all);
    }

    /** Masks a value that a service has issued at a login, such as a token or a session's cookie. No plan contains it. */
    public static synchronized void addIssued(String name, String value) {
        Secret.Kind kind = Secret.isCredential(name) ? Secret.Kind.CREDENTIAL : Secret.Kind.SETTING;
        Secret whole = new Secret(name, value, kind, Optional.empty());
        for (Secret part : isMasked(whole) ? List.of(whole) : whole.withParts()) {
            if (isMasked(part)) {
                IssuedTokens tokens = Objects.requireNonNullElseGet(issued, IssuedTokens::new);
                tokens.add(part);
                issued = tokens;
            }
        }
    }

    /** Keeps the names of services and the axes of a matrix readable, even if a variable or a password has the same value. */
    public static synchronized void exempt(Collection<String> names) {
        if (NAMES.addAll(names)) {
            spellings = spellings.stream()
                    .filter(each -> !isExempt(each.secret().value()))
                    .toList();
        }
    }

    /** Forgets everything, as a new process has. */
    public static synchronized void clear() {
        KNOWN.clear();
        NAMES.clear();
        issued = null;
        spellings = List.of();
    }

    /** All secrets and their parts, beginning with the one that was read last. */
    public static synchronized List<Secret> known() {
        List<Secret> all = new ArrayList<>(KNOWN);
        Collections.reverse(all);
        return all;
    }

    /** False for a value that is too common to be told from other text. */
    public static synchronized boolean isMasked(Secret secret) {
        return secret.isDistinctive() && !isExempt(secret.value());
    }

    static synchronized boolean isExempt(String value) {
        return NAMES.contains(value);
    }

    /**
     * Replaces each quote of a secret in a service's output with its {@linkplain Secret#reference reference}. A second call
     * changes nothing.
     */
    public static String maskOutput(String output) {
        return mask(output, possibleIn(output));
    }

    /**
     * The same for a text of ours that may quote a service. A secret that is an ordinary word is masked only between double
     * quotes, since it would otherwise rewrite our sentences and commands, and so give itself away.
     */
    public static String mask(String text) {
        List<Spelling> possible = possibleIn(text);
        if (possible.isEmpty()) {
            return text;
        }
        List<Spelling> certain =
                possible.stream().filter(each -> !each.isPhrase()).toList();
        return QUOTATION
                .matcher(mask(text, certain))
                .replaceAll(quoted -> Matcher.quoteReplacement(mask(quoted.group(), possible)));
    }

    private static List<Spelling> possibleIn(String text) {
        List<Spelling> possible = new ArrayList<>();
        for (Spelling each : spellings) {
            if (text.contains(each.anchor())) {
                possible.add(each);
            }
        }
        IssuedTokens tokens = issued;
        if (tokens != null) {
            possible.addAll(tokens.possibleIn(text));
        }
        return possible;
    }

    /** Replaces each quote of a secret, and each reference, with the same text. */
    public static String maskWith(String replacement, String text) {
        return Secret.REFERENCE.matcher(maskOutput(text)).replaceAll(Matcher.quoteReplacement(replacement));
    }

    private static String mask(String text, List<Spelling> possible) {
        return possible.isEmpty() ? text : outsideReferences(text, part -> replaceQuotes(part, possible));
    }

    private static String replaceQuotes(String text, List<Spelling> possible) {
        StringBuilder masked = new StringBuilder();
        int start = 0;
        while (start < text.length()) {
            Spelling longest = null;
            int end = start + 1;
            for (Spelling each : possible) {
                int found = each.endOfQuote(text, start);
                if (found > end) {
                    longest = each;
                    end = found;
                }
            }
            if (longest == null) {
                masked.append(text.charAt(start));
            } else {
                masked.append(longest.secret().reference());
            }
            start = end;
        }
        return masked.toString();
    }

    /** Converts the parts of a text between its references. */
    public static String outsideReferences(String text, UnaryOperator<String> conversion) {
        StringBuilder converted = new StringBuilder();
        Matcher reference = Secret.REFERENCE.matcher(text);
        int copied = 0;
        while (reference.find()) {
            converted
                    .append(conversion.apply(text.substring(copied, reference.start())))
                    .append(reference.group());
            copied = reference.end();
        }
        return converted.append(conversion.apply(text.substring(copied))).toString();
    }

    /** Replaces each reference with the value that was read last under its name. Leaves those with unknown names. */
    public static String reveal(String text) {
        return Secret.REFERENCE
                .matcher(text)
                .replaceAll(reference -> Matcher.quoteReplacement(known().stream()
                        .filter(secret -> secret.name().equals(reference.group(1)))
                        .map(Secret::value)
                        .findFirst()
                        .orElse(reference.group())));
    }
}
