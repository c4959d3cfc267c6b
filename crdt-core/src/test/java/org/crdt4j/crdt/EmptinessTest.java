// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.document.Document;
import org.crdt4j.flag.DisableWinsFlag;
import org.crdt4j.flag.EnableWinsFlag;
import org.crdt4j.log.CausalLog;
import org.crdt4j.map.ExpiredKeys;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.MultiMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.register.MultiValueRegister;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.RichText;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.LastWriterWinsSet;
import org.crdt4j.set.RemoveWinsSet;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** An object is empty exactly if it shows nothing, whatever its store has. */
final class EmptinessTest {
    private static final Duration LEASE = Duration.ofSeconds(10);

    private long nanos;

    private static <T extends CausalCrdt<?, ?>> DynamicTest emptied(T object, Consumer<T> fill, Consumer<T> empty) {
        return dynamicTest(object.getClass().getSimpleName(), () -> {
            assertTrue(object.isEmpty(), "a new object");
            fill.accept(object);
            assertFalse(object.isEmpty(), "after an addition");
            empty.accept(object);
            assertTrue(object.isEmpty(), "after the removal");
            fill.accept(object);
            assertFalse(object.isEmpty(), "after another addition");
        });
    }

    @TestFactory
    Stream<DynamicTest> object_isEmptyAfterItsLastRemoval() {
        return Stream.of(
                emptied(new ResettableCounter(), it -> it.increment(), it -> it.reset()),
                emptied(new CounterMap<String>(), it -> it.increment("tea"), it -> it.remove("tea")),
                emptied(new AddWinsSet<String>(), it -> it.add("tea"), it -> it.remove("tea")),
                emptied(new RemoveWinsSet<String>(), it -> it.add("tea"), it -> it.remove("tea")),
                emptied(new LastWriterWinsSet<String>(), it -> it.add("tea"), it -> it.remove("tea")),
                emptied(new LastWriterWinsMap<String, Integer>(), it -> it.put("tea", 1), it -> it.remove("tea")),
                emptied(new ExpiringMap<String, Integer>(), it -> it.put("tea", 1, LEASE), it -> it.remove("tea")),
                emptied(new MultiMap<String, Integer>(), it -> it.put("tea", 1), it -> it.remove("tea", 1)),
                emptied(
                        new ObservedRemoveMap<>(Text.type()),
                        it -> it.update("tea", text -> text.append("green")),
                        it -> it.remove("tea")),
                emptied(new Document(), it -> it.write(new Note("green")), it -> it.clear()),
                emptied(new LastWriterWinsRegister<String>(), it -> it.assign("tea"), it -> it.clear()),
                emptied(new MultiValueRegister<String>(), it -> it.assign("tea"), it -> it.clear()),
                emptied(new EnableWinsFlag(), it -> it.enable(), it -> it.disable()),
                emptied(new DisableWinsFlag(), it -> it.enable(), it -> it.disable()),
                emptied(new Text(), it -> it.append("tea"), it -> it.delete(0, 3)),
                emptied(new RichText(), it -> it.append("tea"), it -> it.delete(0, 3)),
                emptied(new Sequence<String>(), it -> it.add("tea"), it -> it.remove(0)),
                emptied(new MovableList<String>(), it -> it.add("tea"), it -> it.remove(0)),
                emptied(new CausalLog<String>(), it -> it.append("tea"), it -> it.clear()));
    }

    record Note(String text) {}

    @Test
    void mapWhoseLeasesHaveEnded_isEmpty_butKeepsItsEntriesForItsPeers() {
        var map = new ExpiringMap<String, String>(
                ReplicaContext.of(ReplicaId.of(1), new HybridClock(() -> Instant.EPOCH), () -> nanos));
        map.put("ann", "here", LEASE);
        nanos += LEASE.toNanos();
        assertEquals(Set.of("ann"), ExpiredKeys.of(map));
        assertTrue(map.isEmpty());
        assertFalse(CausalInternals.hasNoContent(map));
    }

    @Test
    void logWhosePostsAllWait_isEmpty() {
        var author = new CausalLog<String>();
        var question = author.append("Tea?");
        var answer = author.append("Yes.", Instant.now(), List.of(CausalLog.postOf(question)));
        var reader = new CausalLog<String>();
        reader.join(answer);
        assertTrue(reader.isEmpty());
        assertFalse(CausalInternals.hasNoContent(reader));
        reader.join(question);
        assertFalse(reader.isEmpty());
    }
}
