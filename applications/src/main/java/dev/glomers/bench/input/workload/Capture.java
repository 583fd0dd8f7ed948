package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.WorkloadKeys;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.TemplateReader;
import dev.glomers.bench.client.template.UnresolvedVariables;
import dev.glomers.bench.client.template.UnresolvedVariables.Filled;
import dev.glomers.bench.client.template.UnresolvedVariables.Need;
import dev.glomers.bench.client.template.UnresolvedVariables.Use;
import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.bench.support.yaml.KeyTable;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A value that a request of the login or the setup takes from its response, for later requests.
 *
 * @param name that of the variable which gets the value
 * @param pattern selects a part of the value's text: its first group, or else the whole match
 */
record Capture(String name, Template value, Optional<Pattern> pattern) {
    static final String KEY = "capture";

    /** @param reader has the variables of the response */
    static Capture read(String name, Yaml written, TemplateReader reader) {
        if (!(written instanceof Yaml.Mapping map)) {
            if (!(written instanceof Yaml.Scalar text && text.text().contains("$"))) {
                written.refuse(
                        "a part of the response, such as $reply.id, $headers.Location, $cookies.NAME or $html.NAME",
                        "for a regular expression, write {regex: ...}");
            }
            return new Capture(name, reader.read(written), Optional.empty());
        }
        KeyTable keys = WorkloadKeys.table(KEY);
        map.allowOnly(keys.names());
        Optional<Pattern> pattern =
                map.required("regex", "a regular expression", "").flatMap(Capture::pattern);
        return new Capture(name, reader.read(keys.valueIn(map, "in")), pattern);
    }

    private static Optional<Pattern> pattern(Yaml written) {
        try {
            return written.asValue("a regular expression").map(text -> Pattern.compile(text.text()));
        } catch (PatternSyntaxException e) {
            return written.refuse("a regular expression", "correct this error: " + e.getDescription());
        }
    }

    /** Takes the value from the variables of a response. Null is no value. */
    Filled from(Map<String, @Nullable Object> variables) {
        // The caller reports each failure, so the tallies are not needed.
        Filled whole = new UnresolvedVariables().fill(value, variables, new Use(name, "", ""), Need.REQUIRED);
        if (whole.problem().isPresent()) {
            return whole;
        }
        if (whole.value() == null) {
            return missing("the value is null");
        }
        if (pattern.isEmpty()) {
            return whole;
        }
        String text = TemplateReader.asText(whole.value());
        Matcher match = pattern.get().matcher(text);
        try {
            String found = match.find() ? match.group(Math.min(1, match.groupCount())) : null;
            return found == null
                    ? missing("the regex does not match " + QuotedOutput.of(text))
                    : new Filled(typed(found), Optional.empty());
        } catch (StackOverflowError e) {
            return missing("the regex repeats a group too often for a text of this length");
        }
    }

    /** A whole number becomes a number, unless that changes its text, as for 007. */
    private static Object typed(String text) {
        Object value = Template.value(text);
        return value.toString().equals(text) ? value : text;
    }

    private static Filled missing(String why) {
        return new Filled(null, Optional.of(why));
    }
}
