package dev.glomers.checkers.text;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One way to write a secret: as it is, in Base64, or in hexadecimal digits. In a text, each character that is no letter
 * or digit may also be escaped as in JSON, EDN, YAML, HTML, CSV, a URL or a shell.
 *
 * @param anchor letters and digits, usually from the beginning, which every quote contains unchanged
 * @param needsLabel whether the characters are so common that only their position shows them to be the secret
 */
record Spelling(Secret secret, String characters, String anchor, boolean needsLabel) {
    /** A quote that has been cut off is recognized if it has this many characters. */
    private static final int MIN_BEGINNING = 12;

    private static final int MIN_ENCODED = 7;
    private static final int MAX_BYTES_PER_CHARACTER = 4;
    private static final String ESCAPE_STARTS = "\\%&'";

    private static final Pattern ESCAPE =
            Pattern.compile("\\\\{1,8}(?:u\\p{XDigit}{4}|x\\p{XDigit}{2}|[0-3][0-7]{2}|[nrt])"
                    + "|%(?:25)?\\p{XDigit}{2}|&(?:amp;)?#?\\w{2,8};|'\\\\''");

    static List<Spelling> of(Secret secret) {
        String value = secret.value().strip();
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        Set<String> forms = new LinkedHashSet<>(List.of(
                value,
                // A workload writes two dollar signs for one.
                value.replace("$$", "$"),
                withoutPercentEscapes(value),
                // Pictures read the traffic byte by byte.
                new String(bytes, StandardCharsets.ISO_8859_1),
                HexFormat.of().formatHex(bytes),
                HexFormat.of().withUpperCase().formatHex(bytes)));
        for (int offset = 0; offset < 3; offset++) {
            String encoded = base64(bytes, offset);
            if (encoded.length() >= MIN_ENCODED) {
                Collections.addAll(forms, encoded, encoded.replace('+', '-').replace('/', '_'));
            }
        }
        return forms.stream()
                .map(form -> new Spelling(secret, form, anchorOf(form), false))
                .toList();
    }

    /** For a short credential, which counts only as in {@code password=admin} or {@code redis://app:admin@db}. */
    static Spelling labeled(Secret secret) {
        String value = secret.value().strip();
        return new Spelling(secret, value, anchorOf(value), true);
    }

    /** Tokens of one service often begin alike, so their anchors are taken from their whole text. */
    Spelling withLongestAnchor() {
        return new Spelling(secret, characters, longestPlainPart(characters), needsLabel);
    }

    /** A program decodes the password of a URL before it uses it. */
    private static String withoutPercentEscapes(String value) {
        try {
            return URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return value;
        }
    }

    /** Whether our own text may contain these characters by chance. */
    boolean isPhrase() {
        return needsLabel
                || secret.isPhrase() && characters.equals(secret.value().strip());
    }

    /** The digits of Base64 that depend only on these bytes, if that many other bytes come before them. */
    private static String base64(byte[] bytes, int offset) {
        byte[] shifted = new byte[offset + bytes.length];
        System.arraycopy(bytes, 0, shifted, offset, bytes.length);
        return Base64.getEncoder().encodeToString(shifted).substring((offset * 4 + 2) / 3, shifted.length * 4 / 3);
    }

    private static String anchorOf(String form) {
        return longestPlainPart(form.substring(0, Math.min(form.length(), MIN_BEGINNING)));
    }

    private static String longestPlainPart(String text) {
        return Stream.of(text.split("[^A-Za-z0-9]", -1))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }

    /** The end of the quote that begins at this index, or else the index itself. */
    int endOfQuote(String text, int start) {
        char first = text.charAt(start);
        if (first != characters.charAt(0) && (isPlain(characters.charAt(0)) || ESCAPE_STARTS.indexOf(first) < 0)) {
            return start;
        }
        // A backslash or a percent sign may begin an escape or stand for itself, so several readings are followed.
        SortedSet<Integer> ends = new TreeSet<>(List.of(start));
        for (int index = 0; index < characters.length(); index = characters.offsetByCodePoints(index, 1)) {
            SortedSet<Integer> next = new TreeSet<>();
            for (int end : ends) {
                addEnds(index, text, end, next);
            }
            if (next.isEmpty()) {
                // Many harmless URLs begin like a secret one.
                boolean isTelling = index >= MIN_BEGINNING && !characters.contains("://");
                return isTelling && isCutAt(text, ends.last()) ? ends.last() : start;
            }
            ends = next;
        }
        int end = ends.last();
        boolean isQuote = needsLabel ? CredentialLabel.marks(text, start, end) : !isWithinNumber(text, start, end);
        return isQuote ? end : start;
    }

    /** Adds the end of each way in which the text has the secret's character with this index at a position. */
    private void addEnds(int index, String text, int position, Set<Integer> ends) {
        int character = characters.codePointAt(index);
        String literal = Character.toString(character);
        if (text.startsWith(literal, position)) {
            ends.add(position + literal.length());
        }
        if (isPlain(character)) {
            return;
        }
        // These are the character when it is escaped once and twice.
        List<String> variants = new ArrayList<>(List.of("\\" + literal, "\\\\" + literal, "\\\\\\" + literal));
        if (index > 0 && index + 1 < characters.length()) {
            variants.add(character == ' ' ? "+" : literal + literal);
        }
        variants.stream()
                .filter(variant -> text.startsWith(variant, position))
                .forEach(variant -> ends.add(position + variant.length()));
        Matcher escape = ESCAPE.matcher(text).region(position, text.length());
        for (int left = character < 0x80 ? 1 : MAX_BYTES_PER_CHARACTER; left > 0 && escape.lookingAt(); left--) {
            ends.add(escape.end());
            escape.region(escape.end(), text.length());
        }
    }

    private static boolean isPlain(int character) {
        return character < 0x80 && Character.isLetterOrDigit(character);
    }

    private static boolean isCutAt(String text, int index) {
        return index == text.length() || text.startsWith("…", index) || text.startsWith("...", index);
    }

    private boolean isWithinNumber(String text, int start, int end) {
        boolean touchesDigit = start > 0 && Character.isDigit(text.charAt(start - 1))
                || end < text.length() && Character.isDigit(text.charAt(end));
        return touchesDigit
                && characters.equals(secret.value())
                && characters.chars().allMatch(Character::isDigit);
    }
}
