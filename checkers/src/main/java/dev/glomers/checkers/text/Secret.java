package dev.glomers.checkers.text;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A value of the user's that results must not contain.
 *
 * @param name identifies the value within its source
 * @param source the absolute path of the file through which a replay finds the value again; empty if Java code has it
 */
public record Secret(String name, String value, Kind kind, Optional<Path> source) {
    static final Pattern REFERENCE = Pattern.compile("\\[secret:([\\w.-]+)]");

    private static final Pattern CREDENTIAL_NAME = Pattern.compile(
            "(?i).*(pass(word|wd|phrase|code)?|pwd?|secret|token|[_-]key|apikey|credentials?|authorization|cookie)\\d*");

    /** These defaults protect nothing, and messages are full of them. */
    private static final Pattern WELL_KNOWN = Pattern.compile(
            "(?i)secret|password|postgres|mariadb|example|changeme|default|testing|enabled|disabled|required|nobody|credentials");

    private static final Pattern WORD = Pattern.compile("[A-Z]?[a-z]{1,11}");
    private static final Pattern NUMBER = Pattern.compile("[\\d.:-]{1,15}");
    private static final Pattern PASSWORD_IN_URL = Pattern.compile("://[^\\s:/@]*+:([^\\s/]+)@");
    private static final Pattern SEPARATORS = Pattern.compile("(?:[\\s\"',;&]|=(?=[^=\\s])|\\\\n)++");
    private static final Pattern TOKEN = Pattern.compile("(?=.*\\d)(?=.*[A-Za-z]).{8,}|.{20,}");

    private static final int MIN_CREDENTIAL = 4;
    private static final int MIN_CREDENTIAL_WORD = 6;
    private static final int MIN_LENGTH = 8;

    public enum Kind {
        /** A variable whose value the experiment or its Compose files spell out anyway. */
        PUBLIC,
        /** A variable that may as well be an ordinary setting. */
        VARIABLE,
        CREDENTIAL,
        /** The content of a credential's file, which a service reads by itself. */
        FILE
    }

    public Secret {
        name = name.replaceAll("[^\\w.-]", "_");
    }

    /** Whether a variable, a field or a header with this name holds a credential. */
    public static boolean isCredential(String name) {
        return CREDENTIAL_NAME.matcher(name).matches();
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
        if (kind == Kind.PUBLIC || isInPaths || WELL_KNOWN.matcher(text).matches()) {
            return false;
        }
        boolean isWord = WORD.matcher(text).matches();
        boolean isNumber = NUMBER.matcher(text).matches();
        if (kind == Kind.VARIABLE) {
            return text.length() >= MIN_LENGTH && !isWord && !isNumber;
        }
        return text.length() >= (isNumber ? MIN_LENGTH : isWord ? MIN_CREDENTIAL_WORD : MIN_CREDENTIAL);
    }

    /**
     * This secret, and the parts that programs use on their own: the password in a URL, the lines of a private key, and
     * the tokens in a list of arguments.
     */
    public List<Secret> withParts() {
        List<Secret> all = new ArrayList<>(List.of(this));
        if (kind == Kind.PUBLIC) {
            return all;
        }
        Matcher url = PASSWORD_IN_URL.matcher(value);
        if (url.find()) {
            all.add(new Secret(name + ".password", url.group(1), Kind.CREDENTIAL, source));
        }
        String[] words = SEPARATORS.split(value, -1);
        for (int i = 0; words.length > 1 && i < words.length; i++) {
            boolean isNamed = i > 0 && isCredential(words[i - 1]);
            if (isNamed || TOKEN.matcher(words[i]).matches()) {
                all.add(new Secret(name + "." + (i + 1), words[i], isNamed ? Kind.CREDENTIAL : Kind.VARIABLE, source));
            }
        }
        return all;
    }

    @Override
    public String toString() {
        return reference();
    }
}
