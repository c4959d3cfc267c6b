// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PlaygroundTest {

    private static ObjectNode script(String type, List<String> steps) {
        ObjectNode script = JsonNodeFactory.instance.objectNode().put("type", type);
        steps.forEach(script.putArray("steps")::add);
        return script;
    }

    private static JsonNode play(String type, String... steps) {
        return Playground.play(script(type, List.of(steps)));
    }

    private static Toy toy(String id) {
        return Toys.ALL.stream().filter(toy -> toy.id().equals(id)).findFirst().orElseThrow();
    }

    /** The outcomes of concurrent edits match the pages in docs/types. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "set; [x]",
                "remove-wins-set; []",
                "lww-set; []",
                "two-phase-set; []",
                "grow-only-set; [x, y]",
                "counter; 3",
                "pn-counter; 6",
                "grow-only-counter; 5",
                "flag; on",
                "disable-wins-flag; off",
                "grow-only-flag; on",
                "register; blue",
                "multi-value-register; [blue, red]",
                "max-register; 7",
                "min-register; 5",
                "map; {driver=ann, place=airport}",
                "multi-map; {tags=[new]}",
                "counter-map; {apples=3}",
                "map-of; ann: 1 milk, 1 tea",
                "causal-log; [question, answer 1, answer 2]",
                "stage-register; disputed",
                "confirmation-set; [bank, risk], confirmed",
                "reservations; 1 left, 4 sold, 3 owed",
                "expiring-map; {ann=airport, bob=depot}",
                "document; Anna, tags [vip], visits 2",
                "movable-tree; [work, work/photos]",
                "distinct-count; about 3",
                "bloom-filter; ann yes, bob yes, eve no"
            })
    void storyOfAType_endsAsItsRuleSays(String type, String outcome) {
        JsonNode played = Playground.play(script(type, toy(type).story()));
        assertEquals(outcome, played.at("/a/value").asText());
        assertEquals(outcome, played.at("/b/value").asText());
    }

    static List<String> types() {
        return Toys.ALL.stream().map(Toy::id).toList();
    }

    @ParameterizedTest
    @MethodSource("types")
    void storyOfEachType_healsAndAgrees(String type) {
        JsonNode played = Playground.play(script(type, toy(type).story()));
        assertTrue(played.get("linked").asBoolean());
        assertEquals(played.at("/a/version"), played.at("/b/version"));
        assertFalse(played.at("/a/explanation").asText().isEmpty());
        int refusals = played.get("steps").findValues("refused").size();
        assertEquals(type.equals("bounded-counter") ? 1 : 0, refusals, "what refuses is the bounded counter");
    }

    @Test
    void cutLink_keepsChangesApartUntilItHeals() {
        JsonNode played = play("set", "a add x", "link cut", "b add y", "link heal");
        assertEquals("[x]", played.at("/steps/1/b").asText());
        assertEquals("[x]", played.at("/steps/2/a").asText());
        assertEquals("[x, y]", played.at("/steps/2/b").asText());
        assertEquals("[x, y]", played.at("/steps/3/a").asText());
    }

    @Test
    void boundedCounter_refusesWhatItHasNoRightsFor() {
        JsonNode played = play("bounded-counter", "a add 10", "link cut", "b take 1", "a take 10", "link heal");
        assertTrue(played.at("/steps/2").has("refused"), played.toString());
        assertEquals("0, may take 0", played.at("/a/value").asText());
    }

    @Test
    void reservation_isRefusedOnlyWhereItIsKnownThatNothingIsLeft() {
        JsonNode played = play("reservations", "a restock 5", "a reserve 5", "b reserve 1", "link cut");
        assertTrue(played.at("/steps/2").has("refused"), played.toString());
        assertEquals("0 left, 5 sold, 0 owed", played.at("/a/value").asText());
    }

    @Test
    void entryThatNobodyRenews_expires() {
        JsonNode played = play("expiring-map", "a put ann=harbour", "a wait", "b wait", "a wait", "b wait", "a wait");
        assertEquals("{ann=harbour}", played.at("/steps/4/b").asText());
        assertEquals("{}", played.at("/steps/5/b").asText());
    }

    @Test
    void fullBloomFilter_saysYesToWhatWasNeverAdded() {
        String[] steps =
                IntStream.range(0, 150).mapToObj(i -> "a add guest " + i).toArray(String[]::new);
        JsonNode played = play("bloom-filter", steps);
        assertEquals("ann no, bob no, eve no", played.at("/steps/0/b").asText());
        assertEquals("ann yes, bob yes, eve yes", played.at("/b/value").asText());
    }

    @Test
    void placesThatAreNotInAList_areRefused() {
        for (String type : List.of("text", "list", "movable-list")) {
            String put = type.equals("movable-list") ? "set" : "insert";
            JsonNode played = play(type, "a " + put + " 3=x", "a " + put + " many=x");
            assertTrue(played.at("/steps/0").has("refused"), played.toString());
            assertEquals("not an index: many", played.at("/steps/1/refused").asText());
        }
    }

    @Test
    void stepsThatMakeNoSense_areNotedAndChangeNothing() {
        JsonNode played = play("counter", "a add", "a add many", "a reset now", "a add 2");
        assertEquals("missing: number", played.at("/steps/0/refused").asText());
        assertEquals("not a number: many", played.at("/steps/1/refused").asText());
        assertEquals("reset takes no argument", played.at("/steps/2/refused").asText());
        assertEquals("2", played.at("/b/value").asText());
    }

    @Test
    void whatIsNoScript_isRefused() {
        assertThrows(IllegalArgumentException.class, () -> play("abacus"));
        assertThrows(IllegalArgumentException.class, () -> play("set", "c add x"));
        assertThrows(IllegalArgumentException.class, () -> play("set", "a"));
        assertThrows(IllegalArgumentException.class, () -> play("set", "a fly x"));
        assertThrows(IllegalArgumentException.class, () -> play("set", "link tie"));
        assertThrows(IllegalArgumentException.class, () -> play("set", "a add " + "x".repeat(100)));
        List<String> many = Collections.nCopies(201, "a clear");
        assertThrows(IllegalArgumentException.class, () -> Playground.play(script("set", many)));
        assertThrows(
                IllegalArgumentException.class,
                () -> Playground.play(script("set", List.of()).put("steps", "a add x")));
    }
}
