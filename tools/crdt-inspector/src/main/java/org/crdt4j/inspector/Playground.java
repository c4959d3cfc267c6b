// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspector;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.Explanation;
import org.crdt4j.replica.Replica;

/**
 * Two replicas with a link that can be cut. A script is always played from the beginning on new replicas, so there is no state between
 * requests, and the same script always has the same outcome. Not thread-safe; each play needs its own instance.
 */
final class Playground {

    /** The clock advances by this time with each step. */
    static final long STEP_MILLIS = 1_000;

    private static final int MAX_STEPS = 200;
    private static final int MAX_CHARACTERS = 100;

    private final Toy toy;
    private final Replica a;
    private final Replica b;
    private final ArrayNode outcomes;
    private boolean linked = true;
    private long millis;

    private Playground(Toy toy, ArrayNode outcomes) {
        this.toy = toy;
        this.outcomes = outcomes;
        a = replica("a", Toys.A);
        b = replica("b", Toys.B);
    }

    private Replica replica(String name, ReplicaId id) {
        return Replica.builder(name)
                .parts()
                .id(id)
                .type(ApplicationToys.ORDER_STAGES)
                .time(() -> Instant.ofEpochMilli(millis))
                .ticker(() -> TimeUnit.MILLISECONDS.toNanos(millis))
                .open();
    }

    /** Returns the types with their operations, rules and examples. */
    static ArrayNode catalogue() {
        ArrayNode types = JsonNodeFactory.instance.arrayNode();
        for (Toy toy : Toys.ALL) {
            ObjectNode type = types.addObject()
                    .put("id", toy.id())
                    .put("title", toy.title())
                    .put("rule", toy.rule());
            ArrayNode verbs = type.putArray("verbs");
            toy.verbs()
                    .forEach((name, verb) -> verbs.addObject().put("name", name).put("hint", verb.hint()));
            ArrayNode story = type.putArray("story");
            toy.story().forEach(story::add);
        }
        return types;
    }

    /**
     * Plays a script.
     *
     * @param script the type, and steps such as {@code a add x}, {@code link cut}, {@code link heal}
     * @return the values of both replicas after each step, and their metadata at the end
     * @throws IllegalArgumentException if the script is invalid
     */
    static ObjectNode play(JsonNode script) {
        String id = script.path("type").asText();
        Toy toy = Toys.ALL.stream()
                .filter(candidate -> candidate.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no type " + id));
        JsonNode steps = script.path("steps");
        if (!steps.isArray() || steps.size() > MAX_STEPS) {
            throw new IllegalArgumentException("steps must be a list of at most " + MAX_STEPS);
        }
        ObjectNode answer = JsonNodeFactory.instance.objectNode().put("type", id);
        Playground playground = new Playground(toy, answer.putArray("steps"));
        for (JsonNode step : steps) {
            playground.step(step.asText());
        }
        return playground.conclude(answer);
    }

    private void step(String step) {
        if (step.length() > MAX_CHARACTERS) {
            throw new IllegalArgumentException("a step has more than " + MAX_CHARACTERS + " characters");
        }
        millis += STEP_MILLIS;
        String[] words = step.split(" ", 3);
        if (words.length < 2) {
            throw new IllegalArgumentException("no step: " + step);
        }
        ObjectNode outcome = outcomes.addObject().put("step", step);
        switch (words[0]) {
            case "link" -> linked = isHealed(words[1]);
            case "a" -> act(a, words, outcome);
            case "b" -> act(b, words, outcome);
            default -> throw new IllegalArgumentException("no replica " + words[0]);
        }
        if (linked) {
            exchange();
        }
        outcome.put("linked", linked)
                .put("a", toy.value().apply(a))
                .put("b", toy.value().apply(b));
    }

    private static boolean isHealed(String word) {
        if (!word.equals("cut") && !word.equals("heal")) {
            throw new IllegalArgumentException("link must be followed by cut or heal, not " + word);
        }
        return word.equals("heal");
    }

    private void act(Replica at, String[] words, ObjectNode outcome) {
        Toy.Verb verb = toy.verbs().get(words[1]);
        if (verb == null) {
            throw new IllegalArgumentException(toy.title() + " cannot " + words[1]);
        }
        String argument = words.length == 3 ? words[2].strip() : "";
        if (argument.isEmpty() != verb.hint().isEmpty()) {
            outcome.put("refused", verb.hint().isEmpty() ? words[1] + " takes no argument" : "missing: " + verb.hint());
            return;
        }
        try {
            verb.act().on(at, argument);
        } catch (CrdtException | IllegalArgumentException | ArithmeticException | IndexOutOfBoundsException e) {
            outcome.put("refused", e.getMessage());
        }
    }

    private void exchange() {
        a.deltasSince(b.version()).forEach(b::receive);
        b.deltasSince(a.version()).forEach(a::receive);
    }

    private ObjectNode conclude(ObjectNode answer) {
        answer.put("linked", linked);
        for (Replica replica : new Replica[] {a, b}) {
            answer.putObject(replica.name())
                    .put("value", toy.value().apply(replica))
                    .put("version", replica.version().toString())
                    .put(
                            "explanation",
                            replica.explain(Toy.OBJECT)
                                    .map(Explanation::toString)
                                    .orElse("nothing yet"));
            replica.close();
        }
        return answer;
    }
}
