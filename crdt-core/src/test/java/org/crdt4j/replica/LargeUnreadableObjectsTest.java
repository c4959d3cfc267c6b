// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.crdt4j.released.Conversation.steady;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An object that is larger than a message, and of a type or class that a replica does not know, is kept, stored and passed on like a small one. */
class LargeUnreadableObjectsTest {

    private record Tag(String text) {}

    private static final Limits LIMITS =
            Limits.defaults().withMaxMessageBytes(1_500).withMaxValueBytes(700);
    private static final Codec OLD = Codec.builder().limits(LIMITS).build();
    private static final Codec NEW =
            Codec.builder().limits(LIMITS).register(Tag.class, 100).build();

    private final InMemoryStorage storage = new InMemoryStorage();
    private final Replica writer = open(NEW, Storage.none());

    private static Replica open(Codec codec, Storage storage) {
        return Replica.builder("replica").codec(codec).storage(storage).open();
    }

    private Replica reopened(Replica replica, Codec codec) {
        replica.close();
        return open(codec, storage);
    }

    private static List<Object> texts(int from, int to) {
        return IntStream.range(from, to)
                .<Object>mapToObj(number -> "the element with the number " + number)
                .toList();
    }

    private static List<Object> tags(int from, int to) {
        return texts(from, to).stream()
                .<Object>map(text -> new Tag((String) text))
                .toList();
    }

    /* A newcomer gets everything from the replica that cannot read it, which has it all after an upgrade. */
    private void assertKeptAndPassedOn(Replica old, Replica source) {
        assertEquals(source.version(), old.version());
        assertEquals(
                List.of("large"), old.unreadable().stream().map(Refusal::object).toList());
        Replica newcomer = open(NEW, Storage.none());
        Talk.among(old, newcomer);
        assertEquals(source.set("large").snapshot(), newcomer.set("large").snapshot());
        assertArrayEquals(steady(source::digest), steady(newcomer::digest));
        old.checkpoint();
        Replica upgraded = reopened(reopened(old, OLD), NEW);
        assertEquals(source.set("large").snapshot(), upgraded.set("large").snapshot());
        assertArrayEquals(steady(source::digest), steady(upgraded::digest));
        Invariants.check(upgraded);
    }

    @Test
    void objectWithSomeUnknownValues_holdsUpNothing() {
        writer.set("large").addAll(texts(0, 100));
        writer.set("large").addAll(tags(0, 100));
        writer.set("other").add("a");
        Replica old = open(OLD, storage);
        Talk.among(writer, old);
        assertEquals(Set.of("a"), old.set("other").snapshot());
        assertKeptAndPassedOn(old, writer);
    }

    @Test
    void oneUnknownValue_inAnObjectThatWasReadable() {
        writer.set("large").addAll(texts(0, 200));
        Replica old = open(OLD, storage);
        Talk.among(writer, old);
        old.receive(Talk.push(writer, replica -> replica.set("large").add(new Tag("new"))));
        assertKeptAndPassedOn(old, writer);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, Integer.MAX_VALUE})
    void rollback_opensTheStorage_wheneverItsSnapshotWasMade(int messagesBefore) {
        writer.set("large").addAll(tags(0, 200));
        Replica receiver = open(NEW, storage);
        List<byte[]> messages = writer.deltasSince(VersionVector.empty());
        int middle = Math.min(messagesBefore, messages.size());
        messages.subList(0, middle).forEach(receiver::receive);
        receiver.checkpoint();
        messages.subList(middle, messages.size()).forEach(receiver::receive);
        assertKeptAndPassedOn(reopened(receiver, OLD), writer);
    }

    @Test
    void largeUpdatesOfATypeWithoutDots_surviveARollback() {
        Replica replica = open(NEW, storage);
        replica.growOnlySet("large").addAll(tags(0, 100));
        replica.growOnlySet("large").addAll(tags(100, 200));
        Replica old = reopened(replica, OLD);
        old.checkpoint();
        assertEquals(
                Set.copyOf(tags(0, 200)),
                reopened(old, NEW).growOnlySet("large").snapshot());
    }

    @Test
    void typeThatIsRegisteredByItsFirstHandle_isReadAfterARestart() {
        for (Object key : texts(0, 200)) {
            writer.mapOf("large", AddWinsSet.<Integer>type()).update(key, set -> set.add(1));
        }
        Replica receiver = open(NEW, storage);
        assertEquals(
                0,
                receiver.mapOf("large", AddWinsSet.<Integer>type()).snapshot().size());
        Talk.among(writer, receiver);
        assertEquals(
                200,
                reopened(receiver, NEW)
                        .mapOf("large", AddWinsSet.<Integer>type())
                        .snapshot()
                        .size());
    }
}
