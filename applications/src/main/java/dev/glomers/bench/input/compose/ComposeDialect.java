package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The YAML of Compose files: two tags, and the numbers of YAML 1.1, which Compose passes on in decimal. */
final class ComposeDialect implements YamlReader.Dialect {
    private static final Pattern INTEGER = Pattern.compile(
            "([-+]?)(?:0[xX](\\p{XDigit}{1,15})|0[oO]?([0-7]{1,20})|0[bB]([01]{1,60})|([1-9]\\d{0,17}|0))");
    private static final List<Integer> RADIXES = List.of(16, 8, 2, 10);
    private static final Pattern DECIMAL =
            Pattern.compile("[-+]?(\\d{1,15}(\\.\\d{0,15})?|\\.\\d{1,15})([eE][-+]?\\d{1,2})?");

    @Override
    public List<String> tags() {
        return List.of(Merge.RESET, Merge.OVERRIDE);
    }

    @Override
    public Yaml.Scalar plain(Yaml.Position position, String text) {
        if (text.matches("|~|null|Null|NULL")) {
            return Trees.nothing(position);
        }
        if (text.matches("true|True|TRUE|false|False|FALSE")) {
            return new Yaml.Scalar(position, text.toLowerCase(Locale.ROOT), Yaml.Kind.BOOLEAN);
        }
        return number(text.startsWith("_") ? text : text.replace("_", ""))
                .map(number -> new Yaml.Scalar(position, number, Yaml.Kind.NUMBER))
                .orElse(Trees.text(position, text));
    }

    private static Optional<String> number(String text) {
        Matcher integer = INTEGER.matcher(text);
        for (int i = 0; integer.matches() && i < RADIXES.size(); i++) {
            String digits = integer.group(i + 2);
            if (digits != null) {
                return Optional.of(Long.toString(Long.parseLong(integer.group(1) + digits, RADIXES.get(i))));
            }
        }
        return DECIMAL.matcher(text).matches() ? Optional.of(asInGo(new BigDecimal(text))) : Optional.empty();
    }

    /** Go prints a small or large floating-point number with an exponent. */
    private static String asInGo(BigDecimal written) {
        BigDecimal number = BigDecimal.valueOf(written.doubleValue()).stripTrailingZeros();
        int exponent = number.precision() - number.scale() - 1;
        return exponent >= -4 && exponent < 6
                ? number.toPlainString()
                : number.movePointLeft(exponent).stripTrailingZeros().toPlainString()
                        + String.format(Locale.ROOT, "e%+03d", exponent);
    }
}
