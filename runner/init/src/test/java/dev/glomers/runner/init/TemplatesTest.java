package dev.glomers.runner.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TemplatesTest {
    @ParameterizedTest
    @ValueSource(strings = {"plain", "$unique", "${order.id}", "$1..5", "$a|b", "5 $", "$$", "$2y$10$hash"})
    void aLiteralHasNoVariablesAndIsSentAsItWas(String text) {
        Object template = Templates.literal(text);

        assertEquals(Set.of(), Templates.variables(template));
        assertEquals(text, Templates.filled(template, 7));
    }

    @Test
    void variablesAreFoundAndRenamedAtAnyDepthAndKeepTheirPaths() {
        Object body = Map.of("lines", List.of(Map.of("of", "$order.items.0.id"), "$orders", "$$order", 2));

        assertEquals(Set.of("order", "orders"), Templates.variables(body));
        assertEquals(
                Map.of("lines", List.of(Map.of("of", "${cart.items.0.id}"), "${orders}", "$$order", 2)),
                Templates.renamed(body, name -> name.equals("order") ? "cart" : name));
    }

    @Test
    void aValueIsInventedOnlyIfItIsUniqueAndNeedsNoOtherRequest() {
        String ofOrder = Templates.variable("order", List.of("id")) + Templates.UNIQUE;

        assertTrue(Templates.isInvented(Templates.UUID));
        assertFalse(Templates.refers(Templates.UUID));
        assertFalse(Templates.isInvented("fixed"));
        assertFalse(Templates.isInvented(ofOrder));
        assertTrue(Templates.isUnique(ofOrder));
        assertTrue(Templates.refers(ofOrder));
    }

    @Test
    void theUniqueNumberCanStandBeforeASuffix() {
        assertEquals("file7.txt", Templates.filled(Templates.renamed("file$unique.txt", name -> name), 7));
    }

    @Test
    void aPathCannotNameAFieldWithADotOrASpace() {
        assertTrue(Templates.canName(List.of("line-items", "0", "_id")));
        assertFalse(Templates.canName(List.of("data", "odata.id")));
        assertFalse(Templates.canName(List.of("first name")));
    }

    @Test
    void aUrlEscapesTextButKeepsItsVariables() {
        assertEquals("a%2Fb%26c", Templates.inUrl("a/b&c"));
        assertEquals("no%20%23${unique}", Templates.inUrl("no #${unique}"));
    }
}
