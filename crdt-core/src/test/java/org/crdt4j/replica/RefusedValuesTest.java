// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What cannot be sent is refused where it is written; and if something in an object cannot be encoded later, all other objects go on. */
class RefusedValuesTest {

    private static final Codec SMALL =
            Codec.builder().limits(Limits.defaults().withMaxValueBytes(1_000)).build();

    private record Write(String name, BiConsumer<Replica, Object> write) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Write> writes() {
        return Stream.of(
                new Write("set", (replica, value) -> replica.set("x").add(value)),
                new Write(
                        "removeWinsSet",
                        (replica, value) -> replica.removeWinsSet("x").add(value)),
                new Write(
                        "growOnlySet",
                        (replica, value) -> replica.growOnlySet("x").add(value)),
                new Write("map", (replica, value) -> replica.map("x").put("key", value)),
                new Write("keys", (replica, value) -> replica.map("x").put(value, 1)),
                new Write("multiMap", (replica, value) -> replica.multiMap("x").put("key", value)),
                new Write(
                        "counterMap",
                        (replica, value) -> replica.counterMap("x").increment(value, 1)),
                new Write(
                        "expiringMap",
                        (replica, value) -> replica.expiringMap("x").put("key", value, Duration.ofDays(1))),
                new Write("register", (replica, value) -> replica.register("x").assign(value)),
                new Write(
                        "multiValueRegister",
                        (replica, value) -> replica.multiValueRegister("x").assign(value)),
                new Write(
                        "causalLog", (replica, value) -> replica.causalLog("x").append(value)),
                new Write(
                        "document",
                        (replica, value) -> replica.document("x")
                                .update(document -> document.at("field").assign(value))),
                new Write(
                        "mapOf",
                        (replica, value) ->
                                replica.mapOf("x", AddWinsSet.<Object>type()).update("key", set -> set.add(value))),
                new Write("list", (replica, value) -> replica.list("x").add(value)),
                new Write("lists", (replica, value) -> replica.list("x").addAll(List.of("more", value))),
                new Write(
                        "edited list",
                        (replica, value) -> replica.list("x").update(list -> list.edit(list.value(), List.of(value)))),
                new Write(
                        "mapOf lists",
                        (replica, value) -> replica.mapOf("x", Sequence.<Object>type())
                                .update("key", list -> {
                                    list.clear();
                                    list.add(value);
                                })),
                new Write(
                        "operations",
                        (replica, value) -> replica.operations("x", OpAddWinsSet.<Object>type())
                                .update(set -> set.add(value))),
                new Write(
                        "object",
                        (replica, value) -> replica.object("x", LastWriterWinsMap.<String, Object>type())
                                .update(map -> map.put("key", value))));
    }

    @ParameterizedTest
    @MethodSource("writes")
    void valueThatIsTooLarge_isRefused_andReplacesNothing(Write write) {
        Replica replica = Replica.builder("replica").codec(SMALL).open();
        write.write.accept(replica, "old");
        String before = valueOf(replica);
        LimitExceededException refusal =
                assertThrows(LimitExceededException.class, () -> write.write.accept(replica, "x".repeat(2_000)));
        for (String part : List.of("'x'", "200", "1000")) {
            assertTrue(refusal.getMessage().contains(part), refusal::getMessage);
        }
        assertEquals(before, valueOf(replica));
    }

    @ParameterizedTest
    @MethodSource("writes")
    void valueOfAnUnknownClass_isRefused_andReplacesNothing(Write write) {
        Replica replica = Replica.builder("replica").codec(SMALL).open();
        write.write.accept(replica, "old");
        String before = valueOf(replica);
        IllegalArgumentException refusal =
                assertThrows(IllegalArgumentException.class, () -> write.write.accept(replica, new Unknown("new")));
        assertTrue(refusal.getMessage().contains("Unknown"), refusal::getMessage);
        assertEquals(before, valueOf(replica));
    }

    private record Unknown(String text) {}

    private static String valueOf(Replica replica) {
        return replica.explain("x").orElseThrow().value();
    }

    private record Fragile(String text) {}

    @Test
    void objectThatCannotBeEncoded_holdsUpNoOther_andIsTriedAgain() {
        AtomicBoolean isBroken = new AtomicBoolean();
        Codec codec = Codec.builder()
                .register(
                        Fragile.class,
                        100,
                        value -> {
                            if (isBroken.get()) {
                                throw new IllegalStateException("no such font");
                            }
                            return value.text;
                        },
                        Fragile::new)
                .build();
        InMemoryStorage storage = new InMemoryStorage();
        Replica writer = Replica.builder("writer")
                .id(ReplicaId.of(1))
                .codec(codec)
                .storage(storage)
                .open();
        Replica reader = Replica.builder("reader").codec(codec).open();
        writer.set("a").add("x");
        Talk.exchange(writer, reader);
        writer.register("fragile").assign(new Fragile("text"));
        writer.growOnlySet("fragile too").add(new Fragile("text"));
        writer.set("z").add("x");

        isBroken.set(true);
        Talk.exchange(writer, reader);
        assertEquals(Set.of("a", "z"), reader.names());
        assertFalse(reader.version().covers(writer.version()));
        assertTrue(writer.stats().refused().containsKey("IllegalStateException"));
        String explained = writer.explain("fragile").orElseThrow().toString();
        assertTrue(explained.contains("no such font"), explained);
        writer.checkpoint();
        reader.retire(writer.id());
        Talk.among(writer, reader);
        assertEquals(ReplicaId.of(1).nextIncarnation(), writer.id(), "it was retired, and goes on");
        writer.set("z").add("y");
        Talk.among(writer, reader);
        assertEquals(Set.of("x", "y"), reader.set("z").snapshot());

        isBroken.set(false);
        Talk.among(writer, reader);
        assertEquals(new Fragile("text"), reader.register("fragile").value().orElseThrow());
        assertEquals(
                Set.of(new Fragile("text")), reader.growOnlySet("fragile too").snapshot());
        assertEquals(writer.version(), reader.version());
        writer.checkpoint();
        writer.close();
        Replica again = Replica.builder("writer").codec(codec).storage(storage).open();
        assertEquals(new Fragile("text"), again.register("fragile").value().orElseThrow());
    }

    /** Also if nothing takes the event now: a peer could ask for it later. */
    @Test
    void nameThatCannotBeSent_isRefusedWithTheFirstChange() {
        try (Replica replica = Replica.builder("eu").codec(SMALL).open()) {
            String name = "x".repeat(2_000);
            assertThrows(
                    LimitExceededException.class, () -> replica.counter(name).increment());
            assertEquals(0, replica.counter(name).value());
            replica.counter("x").increment();
            assertEquals(1, replica.counter("x").value());
            assertEquals(1, replica.version().get(replica.id()), "the refusal leaves no gap");
        }
    }
}
