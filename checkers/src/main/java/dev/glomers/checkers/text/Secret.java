package dev.glomers.checkers.text;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A value of the user's that results must not contain.
 *
 * @param name identifies the value within its source
 * @param source the absolute path of the file through which a replay finds the value again; empty if the shell or Java code has it
 */
public record Secret(String name, String value, Kind kind, Optional<Path> source) {
    /** Matches a {@link #reference}. Its group is the name. */
    public static final Pattern REFERENCE = Pattern.compile("\\[secret:([\\w.-]+)]");

    private static final Pattern CREDENTIAL_NAME = Pattern.compile(
            "(?i).*(pass(word|wd|phrase|code)?|pwd?|secret|token|[_-]key|apikey|credentials?|authorization|cookie"
                    + "|(?<![a-z])pin)\\d*");

    /** These defaults protect nothing, and messages are full of them. */
    private static final Pattern WELL_KNOWN = Pattern.compile(
            "(?i)secret|password|postgres|mariadb|example|changeme|default|testing|enabled|disabled|required|nobody|credentials");

    private static final Pattern WORD = Pattern.compile("[A-Z]?[a-z]{1,11}");
    private static final Pattern PATH = Pattern.compile("\\.{1,2}/|/[a-z]+/");
    /** A random key in Base64 can begin like a path, but has many capitals. */
    private static final Pattern BASE64_KEY = Pattern.compile("(?=(?:[^A-Z]*+[A-Z]){4})[A-Za-z0-9+/]{16,}={0,2}");

    private static final Pattern NUMBER = Pattern.compile("[\\d.:-]{1,15}");
    private static final Pattern PASSWORD_IN_URL = Pattern.compile("://[^\\s:/@]*+:([^\\s/]+)@");
    private static final Pattern SEPARATORS = Pattern.compile("(?:[\\s\"',;&]|=(?=[^=\\s])|\\\\n)++");
    private static final Pattern TOKEN = Pattern.compile("(?=.*\\d)(?=.*[A-Za-z]).{8,}|.{20,}");

    /** Our own messages and commands consist of such words. */
    private static final Pattern PHRASE = Pattern.compile("(?=.{1,20}$)[A-Z]?[a-z]{1,14}([ -][a-z]{1,14}){0,2}");

    /** A piece of a longer text, such as a segment of a URL's path. */
    private static final Pattern PIECE = Pattern.compile("[\\w+%!*~^-]{10,}");

    /** Unlike a name such as sqlite3 or sha256sum, a generated key has digits in several positions, or many of them. */
    private static final Pattern GENERATED = Pattern.compile("\\d[A-Za-z]++\\d|[A-Za-z]\\d{4}|\\d{4}[A-Za-z]");

    /** A single value with letters and digits, with capitals inside it, or of great length. */
    private static final Pattern OPAQUE =
            Pattern.compile("(?=.*\\d)(?=.*[A-Za-z]).{8,}|(?=.*[a-z][A-Z]).{10,}|[^/]{16,}");

    /** An option, a variable, a list, a URL, an address, or the name of a host or a class. */
    private static final Pattern STRUCTURED =
            Pattern.compile("^-|^\\$[A-Z{]|[\\s,]|://|:\\d+$|^[a-z_-]++\\.[A-Za-z_.-]+$");

    private static final Pattern BASIC_LOGIN =
            Pattern.compile("(?:Basic )?((?:[A-Za-z0-9+/]{4}){2,100}[A-Za-z0-9+/=]{4})");

    private static final int MIN_CREDENTIAL = 4;
    private static final int MIN_CREDENTIAL_WORD = 6;
    private static final int MIN_LENGTH = 8;

    /** How likely a value is to be confidential. That decides only whether its quotes in a service's output are masked. */
    public enum Kind {
        /** A command, a script or another text, of which only some parts can be confidential. */
        TEXT,
        /** The value of a variable, a header or a field in the experiment or a Compose file. */
        SETTING,
        /** A value from a file of variables. */
        VARIABLE,
        CREDENTIAL,
        /** A credential that no plan has: the content of a file that a service reads by itself, or a workload's {@code $env.NAME}. */
        FILE
    }

    public Secret {
        name = name.replaceAll("[^\\w.-]", "_");
    }

    /** Whether a variable, a field or a header with this name probably holds a credential, however short its value is. */
    public static boolean isCredential(String name) {
        return CREDENTIAL_NAME.matcher(name).matches();
    }

    /** Whether a value with this name is a credential that would be masked in a node's output, or is a URL with one. */
    public static boolean isCredential(String name, String value) {
        return Stream.concat(Stream.of(value).filter(any -> isCredential(name)), passwordInUrl(value).stream())
                .anyMatch(text -> new Secret(name, text, Kind.CREDENTIAL, Optional.empty()).isDistinctive());
    }

    /** The text that stands in the place of the value. */
    public String reference() {
        return referenceTo(name);
    }

    public static String referenceTo(String name) {
        return "[secret:" + name + "]";
    }

    /** Whether a text that contains the value is likely to quote it. That is not so for {@code 1} or {@code true}. */
    boolean isDistinctive() {
        String text = value.strip();
        boolean isInPaths =
                source.filter(file -> file.toString().contains(text)).isPresent();
        if (kind == Kind.TEXT || isInPaths || WELL_KNOWN.matcher(text).matches()) {
            return false;
        }
        if (kind == Kind.SETTING) {
            return OPAQUE.matcher(text).matches() && !STRUCTURED.matcher(text).find() && !isPath(text);
        }
        boolean isWord = WORD.matcher(text).matches();
        boolean isNumber = NUMBER.matcher(text).matches();
        if (kind == Kind.VARIABLE) {
            return text.length() >= MIN_LENGTH && !isWord && !isNumber;
        }
        return text.length() >= (isNumber ? MIN_LENGTH : isWord ? MIN_CREDENTIAL_WORD : MIN_CREDENTIAL);
    }

    /** Whether this is a credential that a text may also contain by chance, such as {@code admin} or {@code 4821}. */
    boolean isShortCredential() {
        String text = value.strip();
        return (kind == Kind.CREDENTIAL || kind == Kind.FILE)
                && !isDistinctive()
                && !WELL_KNOWN.matcher(text).matches()
                && CredentialOptions.canBeOne(text);
    }

    /** Whether the name or the value shows that this is confidential, or has a part that is. */
    public boolean looksConfidential() {
        return kind == Kind.CREDENTIAL || withParts().stream().anyMatch(Secret::isDistinctive);
    }

    /** Whether our own text may contain the value by chance. */
    boolean isPhrase() {
        return PHRASE.matcher(value.strip()).matches();
    }

    private static boolean isPath(String text) {
        return PATH.matcher(text).lookingAt() && !BASE64_KEY.matcher(text).matches();
    }

    /**
     * This secret, and the parts that programs use on their own: the password in a URL or a Basic login, the lines of a
     * private key, and the keys in a URL or a list of arguments. Stored plans refer to parts by their names.
     */
    public List<Secret> withParts() {
        List<Secret> all = new ArrayList<>(List.of(this));
        passwordInUrl(value).ifPresent(password -> all.add(part("password", password, Kind.CREDENTIAL)));
        passwordOfBasicLogin().ifPresent(password -> all.add(part("password", password, Kind.CREDENTIAL)));
        boolean isConfidential = kind != Kind.TEXT && kind != Kind.SETTING;
        String[] words = SEPARATORS.split(value, -1);
        for (int i = 0; i < words.length; i++) {
            String number = Integer.toString(i + 1);
            boolean isNamed = i > 0 && isCredential(words[i - 1]);
            if (isConfidential
                    && words.length > 1
                    && (isNamed || TOKEN.matcher(words[i]).matches())) {
                all.add(part(number, words[i], isNamed ? Kind.CREDENTIAL : Kind.VARIABLE));
            } else if (isNamed) {
                all.add(part(number, words[i], Kind.SETTING));
            }
            all.addAll(keysIn(words[i], number));
        }
        return all;
    }

    /** The password of the first URL in a text that has one, unless that is a variable or a reference. */
    public static Optional<String> passwordInUrl(String text) {
        Matcher url = PASSWORD_IN_URL.matcher(text);
        return url.find()
                        && !url.group(1).startsWith("$")
                        && !REFERENCE.matcher(url.group(1)).matches()
                ? Optional.of(url.group(1))
                : Optional.empty();
    }

    private List<Secret> keysIn(String word, String number) {
        boolean isMaskedWhole = word.equals(value) && isDistinctive();
        return PIECE.matcher(isPath(word) ? "" : word)
                .results()
                .filter(piece -> GENERATED.matcher(piece.group()).find()
                        && !(isMaskedWhole && piece.group().equals(value)))
                .map(piece -> part(number + "." + piece.start(), piece.group(), Kind.SETTING))
                .toList();
    }

    private Optional<String> passwordOfBasicLogin() {
        Matcher login = BASIC_LOGIN.matcher(value);
        try {
            String tuple = login.matches()
                    ? new String(Base64.getDecoder().decode(login.group(1)), StandardCharsets.UTF_8)
                    : "";
            return tuple.matches("[\\w.@-]*:[^\\p{Cntrl}\\ufffd]+")
                    ? Optional.of(tuple.substring(tuple.indexOf(':') + 1))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Secret part(String suffix, String text, Kind kindOfPart) {
        return new Secret(name + "." + suffix, text, kindOfPart, source);
    }

    @Override
    public String toString() {
        return reference();
    }
}
