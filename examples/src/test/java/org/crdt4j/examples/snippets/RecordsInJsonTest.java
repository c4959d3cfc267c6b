// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedTable;
import org.junit.jupiter.api.Test;

/** The forms and the JSON of the page on records. */
final class RecordsInJsonTest {

    enum State {
        OPEN,
        DONE
    }

    @MergeAs(Kind.DOCUMENT)
    record Site(String street, String city) {}

    record Step(int id, String title) {}

    record Task(
            UUID id,
            State state,
            Optional<LocalDate> due,
            BigDecimal budget,
            Site site,
            @MergeById("id") List<Step> steps) {

        Task dueOn(LocalDate day) {
            return new Task(id, state, Optional.of(day), budget, site, steps);
        }
    }

    private static final LocalDate MONDAY = LocalDate.of(2026, 4, 6);
    private static final LocalDate FRIDAY = LocalDate.of(2026, 4, 10);

    private final Replica replica = Replica.builder("eu").open();
    private final ReplicatedTable<UUID, Task> tasks = replica.table("task", UUID.class, Task.class);
    private final Task first =
            new Task(new UUID(0, 1), State.OPEN, Optional.empty(), BigDecimal.TEN, new Site("Elm", "Cork"), List.of());

    // snippet: records-patch
    final ObjectMapper json = new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    boolean patch(UUID id, String body) throws JsonProcessingException {
        Map<String, Object> patch = json.readValue(body, new TypeReference<>() {});
        return replica.updateAndGet(tx -> {
            var document = tasks.within(tx).at(id).document();
            if (!document.exists()) {
                return false; // answer 404
            }
            Map<String, Object> before = document.toMap();
            document.write(before, merged(before, patch)); // answer 400 if this throws
            return true;
        });
    }

    static Map<String, Object> merged(Map<?, ?> target, Map<?, ?> patch) {
        Map<String, Object> result = new HashMap<>();
        target.forEach((key, value) -> result.put((String) key, value));
        patch.forEach((key, value) -> result.put(
                (String) key,
                value instanceof Map<?, ?> inner && target.get(key) instanceof Map<?, ?> old
                        ? merged(old, inner)
                        : value));
        return result;
    }
    // end

    @Test
    void mergePatch_changesARecord_orIsRefusedWhole() throws JsonProcessingException {
        assertFalse(patch(first.id(), "{}"));
        tasks.at(first.id()).create(first);

        assertTrue(patch(first.id(), """
                {"due": "2026-04-06", "budget": 19.90, "site": {"city": "Vigo"}, "steps": [{"id": 1, "title": "Call"}]}"""));
        assertThrows(IllegalArgumentException.class, () -> patch(first.id(), """
                {"due": null, "state": "DOEN"}"""));

        assertEquals(
                Optional.of(new Task(
                        first.id(),
                        State.OPEN,
                        Optional.of(MONDAY),
                        new BigDecimal("19.90"),
                        new Site("Elm", "Vigo"),
                        List.of(new Step(1, "Call")))),
                tasks.at(first.id()).find());
    }

    @Test
    void conditionalSave_keepsTheChangeOfAColleague() {
        var task = tasks.at(first.id());
        task.create(first);

        // snippet: records-conditional-save
        Task shown = task.find().orElseThrow(); // the user opens the form
        task.update(it -> it.dueOn(MONDAY)); // a colleague sets the date meanwhile

        if (!task.saveIfUnchanged(shown, shown.dueOn(FRIDAY))) {
            shown = task.find().orElseThrow(); // show the colleague's date, and ask again
        }
        // end

        assertEquals(Optional.of(MONDAY), shown.due());
    }
}
