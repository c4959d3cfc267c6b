// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.register.StageRegister;
import org.crdt4j.register.Stages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica opens its storage after {@code maxMessageBytes} was lowered, and its later snapshots lose nothing. */
class LowerLimitTest {
    private static final int LIMIT = 2_000;

    record Note(String text) {}

    private static final Codec WITH_NOTES =
            Codec.builder().register(Note.class, 100).build();

    private final SpoilableStorage storage = new SpoilableStorage();
    private final Random random = new Random(1);

    private ReplicaBuilder builder(Codec codec) {
        return Replica.builder("eu").storage(storage).codec(codec);
    }

    private List<String> words() {
        return random.longs(500).mapToObj(Long::toString).toList();
    }

    private void write(Replica replica) {
        replica.text("text").append(String.join(" ", words()));
        replica.list("list").addAll(words());
        replica.set("set").addAll(words());
        words().forEach(word ->
                replica.operations("operations", OpAddWinsSet.<String>type()).update(set -> set.add(word)));
    }

    private static List<Object> values(Replica replica) {
        return Stream.of(
                        replica.text("text").toString(),
                        replica.list("list").snapshot(),
                        replica.set("set").snapshot(),
                        replica.map("values").snapshot(),
                        replica.operations("operations", OpAddWinsSet.<String>type())
                                .value())
                .toList();
    }

    /** Opens the storage three times, the last time as a later incarnation, and makes a change and a snapshot each time. */
    private void assertOpensWith(List<Object> expected, Codec codec, ReplicaId id) {
        for (ReplicaId each : List.of(id, id, id.nextIncarnation())) {
            try (Replica replica = builder(codec).id(each).open()) {
                assertEquals(expected, values(replica));
                replica.counter("starts").increment();
                replica.checkpoint();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void largeObjectsAndValues_areKept(boolean hasLargeValue) {
        Replica replica = builder(Codec.standard()).open();
        for (int round = 0; round < 2; round++) {
            replica.checkpoint();
            write(replica);
            if (hasLargeValue) {
                replica.map("values").put(round, String.join(" ", words()));
            }
        }
        List<Object> expected = values(replica);
        replica.close();

        assertOpensWith(expected, Codec.standard().upTo(LIMIT), replica.id());

        try (Replica again = builder(Codec.standard()).open()) {
            assertEquals(expected, values(again));
            assertEquals(3, again.counter("starts").value());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void largeObjectOfAnUnknownClass_isKept(boolean isInSnapshot) {
        Map<Integer, Note> notes = Map.of(1, new Note(String.join(" ", words())));
        Replica replica = builder(WITH_NOTES).open();
        write(replica);
        replica.<Integer, Note>map("notes").putAll(notes);
        if (isInSnapshot) {
            replica.checkpoint();
        }
        List<Object> expected = values(replica);
        replica.close();

        assertOpensWith(expected, Codec.standard().upTo(LIMIT), replica.id());

        try (Replica again = builder(WITH_NOTES).open()) {
            assertEquals(notes, again.map("notes").snapshot());
        }
    }

    @Test
    void largeObjectOfATypeThatIsNamedAfterTheStart_isRead() {
        String large = String.join(" ", words());
        var type = StageRegister.of("order", Stages.builder().path("new", large).build());
        try (Replica replica = builder(Codec.standard()).open()) {
            replica.object("order", type).update(order -> order.advance(large));
        }
        try (Replica replica = builder(Codec.standard().upTo(LIMIT)).open()) {
            assertEquals(1, replica.unreadable().size());
            assertEquals(large, replica.object("order", type).read(StageRegister::value));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void limit_stillHoldsForPeersAndNewChanges(boolean isInSnapshot) {
        try (Replica replica = builder(Codec.standard()).open()) {
            write(replica);
            if (isInSnapshot) {
                replica.checkpoint();
            }
        }
        String large = String.join(" ", words());
        try (Replica replica = builder(Codec.standard().upTo(LIMIT)).open();
                Replica peer = Replica.builder("us").open()) {
            peer.register("title").assign(large);
            List<byte[]> messages = peer.deltasSince(VersionVector.empty());

            assertThrows(LimitExceededException.class, () -> messages.forEach(replica::receive));
            assertThrows(
                    LimitExceededException.class,
                    () -> replica.register("title").assign(large));
        }
    }
}
