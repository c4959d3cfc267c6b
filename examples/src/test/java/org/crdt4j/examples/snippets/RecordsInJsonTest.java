// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedTable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The forms and the JSON of the page on records. */
final class RecordsInJsonTest {

    enum State {
        OPEN,
        DONE
    }

    @MergeAs(Kind.DOCUMENT)
    record Site(String street, String city) {}

    record Step(int id, String title) {
        Step {
            if (title.isBlank()) {
                throw new IllegalArgumentException("a step has a title");
            }
        }
    }

    record NewerStep(int id, String title, @Nullable String note) {}

    record NewerTask(UUID id, @MergeById("id") List<NewerStep> steps) {}

    record Task(
            UUID id,
            State state,
            @Nullable LocalDate due,
            BigDecimal budget,
            Site site,
            @MergeById("id") List<Step> steps) {

        Task {
            steps = steps.stream().limit(3).toList();
        }

        Task dueOn(LocalDate day) {
            return new Task(id, state, day, budget, site, steps);
        }
    }

    private static final LocalDate MONDAY = LocalDate.of(2026, 4, 6);
    private static final LocalDate FRIDAY = LocalDate.of(2026, 4, 10);

    private final Replica replica = Replica.builder("eu").open();
    private final ReplicatedTable<UUID, Task> tasks = replica.table("task", UUID.class, Task.class);
    private final Task first =
            new Task(new UUID(0, 1), State.OPEN, null, BigDecimal.TEN, new Site("Elm", "Cork"), List.of());

    // snippet: records-patch
    final ObjectMapper json =
            new ObjectMapper().findAndRegisterModules().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    boolean patch(UUID id, String body) throws JsonProcessingException {
        Map<?, ?> patch = json.readValue(body, Map.class);
        return replica.updateAndGet(tx -> {
            var task = tasks.within(tx).at(id);
            Map<?, ?> shown = json.convertValue(task.find().orElse(null), Map.class);
            if (shown == null) {
                return false; // answer 404
            }
            Task edited = json.convertValue(merged(shown, patch), Task.class); // answer 400 if this throws
            return task.save(json.convertValue(shown, Task.class), edited);
        });
    }

    static Map<?, ?> merged(Map<?, ?> target, Map<?, ?> patch) {
        Map<Object, Object> result = new HashMap<>(target);
        patch.forEach((key, value) -> {
            if (value instanceof Map<?, ?> inner) {
                result.put(key, merged(target.get(key) instanceof Map<?, ?> old ? old : Map.of(), inner));
            } else {
                result.compute(key, (_, _) -> value); // a null removes the key
            }
        });
        return result;
    }
    // end

    /* This stands for the module for java.time, which an application has on its class path. */
    RecordsInJsonTest() {
        json.registerModule(new SimpleModule()
                .addSerializer(LocalDate.class, ToStringSerializer.instance)
                .addDeserializer(LocalDate.class, new JsonDeserializer<>() {
                    @Override
                    public LocalDate deserialize(JsonParser parser, DeserializationContext context) throws IOException {
                        return LocalDate.parse(parser.getText());
                    }
                }));
    }

    @Test
    void mergePatch_keepsWhatTheClientHasNotSeen() throws JsonProcessingException {
        NewerStep refused = new NewerStep(1, "", "refused");
        NewerStep cutOff = new NewerStep(5, "Rest", "cut off");
        var document = tasks.at(first.id()).document();
        tasks.at(first.id()).create(first);
        document.write(new NewerTask(
                first.id(),
                List.of(
                        refused,
                        new NewerStep(2, "Call", "kept"),
                        new NewerStep(3, "Go", ""),
                        new NewerStep(4, "Pay", ""),
                        cutOff)));

        assertTrue(patch(first.id(), """
                {"steps": [{"id": 2, "title": "Write"}, {"id": 6, "title": "Wait"}]}"""));

        assertEquals(
                Set.of(refused, new NewerStep(2, "Write", "kept"), new NewerStep(6, "Wait", null), cutOff),
                Set.copyOf(document.read(NewerTask.class).steps()));
    }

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
                        MONDAY,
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

        assertEquals(MONDAY, shown.due());
    }

    @Test
    void undo_takesBackOnlyWhatTheSaveHasChanged() {
        var task = tasks.at(first.id());
        task.create(first);
        Task shown = task.find().orElseThrow();
        Task edited = new Task(first.id(), State.DONE, MONDAY, first.budget(), first.site(), first.steps());
        task.update(it -> it.dueOn(MONDAY)); // a colleague makes one of the form's two changes first

        // snippet: records-undo
        record Undo(Task before, Task after) {}

        Undo undo = replica.updateAndGet(tx -> {
            Task before = task.within(tx).find().orElseThrow();
            task.within(tx).save(shown, edited);
            return new Undo(before, task.within(tx).find().orElseThrow());
        });
        boolean isUndone = task.saveIfUnchanged(undo.after(), undo.before()); // later, and only once
        // end

        assertTrue(isUndone);
        assertEquals(Optional.of(first.dueOn(MONDAY)), task.find());
    }
}
