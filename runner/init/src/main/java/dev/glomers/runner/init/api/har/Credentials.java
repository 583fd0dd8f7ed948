package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.GraphQl;
import dev.glomers.runner.init.api.UrlText;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides which recorded values may get into the experiment. It knows the credentials of all entries, also of failed ones. */
final class Credentials {
    /** A shorter credential may be a part of another text by chance. */
    private static final int MIN_DISTINCT_LENGTH = 6;

    private static final int MAX_TEXT_LENGTH = 5_000;
    /** As the values of other fields, and in paths, these defaults have their ordinary meaning. */
    private static final Pattern ORDINARY = Pattern.compile(
            "(?i)\\d{0,3}|admin|user|root|test|demo|password|secret|default|true|false|bearer|basic|token");
    /** A credential within a URL, or within a text in another format. */
    private static final Pattern EMBEDDED = Pattern.compile(
            "(?i)://[^/\\s]*@|PRIVATE KEY|(?<!\\$)(passw(or)?d|secret|token|api_?key)[\"'\\\\]*+\\s*+[=:>]\\s*+[^$]");

    private static final Pattern ORIGIN = Pattern.compile("(?<=//)[\\w.:\\[\\]-]++");

    private final Set<String> secrets = new LinkedHashSet<>();
    private final Set<String> hosts = new LinkedHashSet<>();
    private final Map<String, Boolean> credentialNames = new LinkedHashMap<>();
    private final Map<String, Boolean> verdicts = new LinkedHashMap<>();

    Credentials(List<Exchange> all, Account account) {
        for (Exchange exchange : all) {
            hosts.add(exchange.host());
            addHeaders(exchange.request());
            addHeaders(exchange.response());
            exchange.fields().stream().filter(this::isNamedCredential).forEach(field -> add(field.text()));
            // A response may also have such names for labels and translations.
            Leaf.all(exchange.response().body()).stream()
                    .filter(field -> isNamedCredential(field) && isToken(field.text()))
                    .forEach(field -> add(field.text()));
        }
        account.names().keySet().forEach(this::add);
        all.stream()
                .filter(each -> Sessions.password(each).isPresent())
                .flatMap(each -> Sessions.names(each).stream())
                .forEach(this::add);
        // Whoever opens the login page sees these words.
        account.login()
                .ifPresent(login -> login.segments().stream()
                        .filter(word -> word.matches("[a-z]+"))
                        .forEach(secrets::remove));
    }

    private boolean isNamedCredential(Leaf field) {
        return credentialNames.computeIfAbsent(field.name(), Names::isCredential);
    }

    private static boolean isToken(String text) {
        return text.length() >= MIN_DISTINCT_LENGTH && !text.contains(" ") && !text.matches("\\p{L}\\p{Ll}{0,11}");
    }

    private void addHeaders(Exchange.Message message) {
        message.cookies().values().stream().filter(Credentials::isToken).forEach(this::add);
        message.headers().forEach((name, value) -> {
            if (Names.isCredentialHeader(name)) {
                add(value.substring(value.indexOf(' ') + 1));
            }
        });
        String authorization = message.header("Authorization");
        if (authorization.matches("(?i)Basic [A-Z\\d+/]+=*")) {
            String encoded = authorization.substring("Basic ".length()).replace("=", "");
            // No text in Base64 has such a length.
            if (encoded.length() % 4 != 1) {
                Stream.of(new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8).split(":", 2))
                        .forEach(this::add);
            }
        }
    }

    private void add(String secret) {
        if (!ORDINARY.matcher(secret).matches()) {
            Collections.addAll(
                    secrets,
                    secret,
                    UrlText.decoded(secret),
                    UrlText.encoded(secret),
                    Base64.getEncoder().withoutPadding().encodeToString(secret.getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** Whether the text has a known credential, or something that looks like one. */
    boolean areIn(String text) {
        return verdicts.computeIfAbsent(
                text,
                key -> secrets.contains(text)
                        || Names.looksRandom(text)
                        || EMBEDDED.matcher(text).find()
                        || secrets.stream()
                                .anyMatch(secret -> secret.length() >= MIN_DISTINCT_LENGTH && text.contains(secret)));
    }

    /** The value with example.com in place of recorded hosts; empty if it has to stay out of the experiment. */
    Optional<String> shown(Leaf field) {
        String text = field.text();
        // Without its literals, a GraphQL document has only names.
        if (field.name().equals("query") && GraphQl.isWithoutLiterals(text)) {
            return Optional.of(text);
        }
        if (text.length() > MAX_TEXT_LENGTH || !text.isEmpty() && (isNamedCredential(field) || areIn(text))) {
            return Optional.empty();
        }
        return Optional.of(ORIGIN.matcher(text)
                .replaceAll(host -> hosts.contains(host.group().toLowerCase(Locale.ROOT)) ? "example.com" : "$0"));
    }
}
