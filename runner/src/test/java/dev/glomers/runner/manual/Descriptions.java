package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.checkers.text.WordTable;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * A map in a YAML resource that describes the entries of one of the product's lists for the manual. Asking for a missing
 * key fails the test, and says where to add the key.
 *
 * @param location the resource and the keys that lead to this map
 */
record Descriptions(String location, Yaml.Mapping map) {
    /** Reads the resource with this name in the package of a class. */
    static Descriptions beside(Class<?> list, String name) {
        Problems problems = new Problems(name);
        Optional<Yaml> root = new YamlReader(problems).read(WordTable.text(list, name));
        assertEquals(List.of(), problems.inOrder());
        return new Descriptions(name, (Yaml.Mapping) root.orElseThrow());
    }

    /** Fails unless exactly these entries are described. */
    Descriptions ofExactly(Collection<String> entries) {
        assertEquals(new TreeSet<>(entries), new TreeSet<>(keys()), "the entries that " + location + " must describe");
        return this;
    }

    List<String> keys() {
        return List.copyOf(map.entries().keySet());
    }

    boolean has(String key) {
        return map.has(key);
    }

    Descriptions get(String key) {
        return new Descriptions(location + ": " + key, (Yaml.Mapping) required(key));
    }

    String text(String key) {
        return ((Yaml.Scalar) required(key)).text();
    }

    /** Returns a text that must consist of whole sentences. */
    String sentences(String key) {
        return GeneratedSection.described(location + ": " + key, text(key));
    }

    List<String> list(String key) {
        return ((Yaml.Sequence) required(key))
                .items().stream().map(item -> ((Yaml.Scalar) item).text()).toList();
    }

    /** Returns a list of paragraphs as Markdown. */
    String paragraphs(String key) {
        StringBuilder markdown = new StringBuilder();
        for (String paragraph : list(key)) {
            markdown.append(GeneratedSection.paragraph(GeneratedSection.described(location + ": " + key, paragraph)));
        }
        return markdown.toString();
    }

    private Yaml required(String key) {
        return map.get(key).orElseThrow(() -> new AssertionError(location + " needs the key '" + key + "'"));
    }
}
