package dev.glomers.runner.init.api;

import java.util.Map;
import java.util.regex.Pattern;

/** The names that applications usually give to the parts of their login. */
public final class LoginNames {
    /** Captures the token from a response whose fields are unknown. */
    public static final Map<String, String> ANY_TOKEN =
            Map.of("regex", "(?i)\"(?:(?:access|auth)_?)?(?:token|jwt)\"\\s*:\\s*\"([^\"]+)");

    private static final Pattern LOGIN = Pattern.compile(
            "(?i).*(log[_-]?[io]n(_check)?|sign[_-]?in|token|sessions?|auth|authenticat(e|ion)|with-password)(\\.\\w+)?/?");
    private static final Pattern REGISTRATION = Pattern.compile(
            "(?i).*(regist\\w+|sign[_-]?up|/(user|member|account|customer|client|player|student|patient|patron|guest)s(/open)?)(\\.\\w+)?/?");
    private static final Pattern TOKEN =
            Pattern.compile("(?i)((access|auth|id|jwt|api|bearer|session)[_-]?)?token|access|jwt|key");

    private LoginNames() {}

    public static boolean isLoginPath(String path) {
        return LOGIN.matcher(path).matches();
    }

    public static boolean isRegistrationPath(String path) {
        return REGISTRATION.matcher(path).matches();
    }

    /** Whether this field of a login's response has the token for later requests. */
    public static boolean isTokenField(String name) {
        return TOKEN.matcher(name).matches();
    }
}
