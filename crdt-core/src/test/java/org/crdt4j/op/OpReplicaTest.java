// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.Test;

class OpReplicaTest {

    private static final Codec CODEC = Codec.standard();

    private record Unregistered(int number) {}

    private static <O> CausalDelivery<O> delivery(int replicaId, long second) {
        return new CausalDelivery<>(ReplicaId.of(replicaId), new HybridClock(() -> Instant.ofEpochSecond(second)));
    }

    private static OpReplica<OpPnCounter, OpPnCounter.Add> counter(int replicaId, long second) {
        return new OpReplica<>(OpPnCounter.type(), CODEC, delivery(replicaId, second));
    }

    @Test
    void restoredReplica_takesWhatItSentAfterTheSnapshot() {
        var before = new OpReplica<>(OpPnCounter.type());
        byte[] stored = before.snapshot();
        var sent = before.update(it -> it.increment(5));

        var after = OpReplica.restore(OpPnCounter.type(), stored);
        assertTrue(after.delivered().isEmpty());
        assertNotEquals(sent.dot(), after.update(it -> it.increment(2)).dot());
        assertTrue(after.receive(sent));
        assertEquals(7, after.object().value());
    }

    @Test
    void refusalOfAnUnregisteredValue_namesTheReplicaThatTakesIt() {
        var type = OpAddWinsSet.<Unregistered>type();
        var refusal = assertThrows(
                IllegalArgumentException.class, () -> new OpReplica<>(type).update(it -> it.add(new Unregistered(1))));
        assertTrue(refusal.getMessage().contains("OpReplica.withoutCodec"), refusal.getMessage());

        var dublin = OpReplica.withoutCodec(type);
        var madrid = OpReplica.withoutCodec(type);
        madrid.receive(dublin.update(it -> it.add(new Unregistered(1))));
        dublin.receive(madrid.update(it -> it.add(new Unregistered(2))));
        assertEquals(
                Set.of(new Unregistered(1), new Unregistered(2)),
                dublin.object().value());
        assertEquals(dublin.object().value(), madrid.object().value());
        assertThrows(IllegalStateException.class, dublin::snapshot);
    }

    @Test
    void namedIdentity_doesNotGrowTheVersion() {
        byte[] stored = counter(1, 100).snapshot();
        for (int request = 0; request < 5; request++) {
            var replica = OpReplica.restore(OpPnCounter.type(), CODEC, stored, delivery(1, 100));
            assertEquals(
                    request + 1, replica.update(OpPnCounter::increment).dot().counter());
            assertEquals(1, replica.delivered().size());
            stored = replica.snapshot();
        }
    }

    @Test
    void numberThatADependencyOrASnapshotShows_isNotUsedAgain() {
        var peer = counter(2, 100);
        peer.receive(counter(1, 100).update(OpPnCounter::increment));
        var dependent = peer.update(OpPnCounter::increment);

        var told = counter(1, 101);
        assertThrows(DuplicateReplicaException.class, () -> told.receive(dependent));
        assertThrows(IllegalStateException.class, () -> told.update(OpPnCounter::increment));
        var joining = counter(1, 101);
        assertThrows(DuplicateReplicaException.class, () -> joining.join(peer.snapshot()));
        assertThrows(IllegalStateException.class, () -> joining.update(OpPnCounter::increment));
        assertEquals(0, joining.object().value());
    }

    @Test
    void olderOperationWithAReusedNumber_isNotTakenForARepetition() {
        var older = counter(1, 100).update(OpPnCounter::increment);
        var restarted = counter(1, 101);
        assertFalse(restarted.receive(restarted.update(OpPnCounter::decrement)));

        assertThrows(DuplicateReplicaException.class, () -> restarted.receive(older));
        assertThrows(IllegalStateException.class, () -> restarted.update(OpPnCounter::increment));
    }

    @Test
    void operationThatCannotBeEncoded_isNotApplied() {
        var replica = new OpReplica<>(OpAddWinsSet.type(), CODEC.upTo(1_000));
        assertThrows(LimitExceededException.class, () -> replica.update(set -> set.add("x".repeat(2_000))));
        assertThrows(IllegalArgumentException.class, () -> replica.update(set -> set.add(new Unregistered(1))));

        assertEquals(1, replica.update(set -> set.add("small")).dot().counter());
        assertEquals(Set.of("small"), replica.object().value());
        assertEquals(List.of(), replica.takeUnsent());
    }

    @Test
    void otherBytesAndFutureTimes_areRefused() {
        var ahead = counter(2, 1_000);
        byte[] operation = ahead.encode(ahead.update(OpPnCounter::increment));
        var replica = counter(1, 100);
        byte[] before = replica.snapshot();

        assertThrows(IncompatibleTypeException.class, () -> replica.join(operation));
        assertThrows(IncompatibleTypeException.class, () -> replica.receiveEncoded(before));
        assertThrows(IncompatibleTypeException.class, () -> OpReplica.restore(OpGrowOnlyCounter.type(), before));
        assertThrows(LimitExceededException.class, () -> replica.join(ahead.snapshot()));
        assertArrayEquals(before, replica.snapshot());
    }

    @Test
    void unsentOperation_survivesARestart() {
        var replica = counter(1, 100);
        replica.object().observe(change -> {
            throw new UnsupportedOperationException();
        });
        assertThrows(UnsupportedOperationException.class, () -> replica.update(OpPnCounter::increment));

        var unsent = OpReplica.restore(OpPnCounter.type(), replica.snapshot()).takeUnsent();
        assertEquals(1, unsent.size());
        assertEquals(replica.takeUnsent(), unsent);
    }

    @Test
    void joinersWrite_winsAgainstARemovalThatItsPeerHasCompacted() {
        var type = OpLastWriterWinsMap.<String, String>type();
        var compacting = new OpReplica<>(type, CODEC, delivery(1, 100));
        var keeping = new OpReplica<>(type, CODEC, delivery(2, 100));
        keeping.receive(compacting.update(map -> map.remove("door", Instant.ofEpochSecond(130))));
        compacting.object().compact(compacting.delivered());

        var joiner = new OpReplica<>(type, CODEC, delivery(3, 90));
        joiner.join(compacting.snapshot());
        keeping.receive(joiner.update(map -> map.put("door", "open")));
        assertEquals(Map.of("door", "open"), keeping.object().value());
    }

    @Test
    void treeThatWasJoinedWithoutItsTime_canBeChangedWithASlowClock() {
        var author = new OpReplica<>(MovableTree.<Integer, String>type().create(), delivery(1, 100));
        author.update(tree -> tree.addTop(1));
        var joiner = new OpReplica<>(MovableTree.<Integer, String>type().create(), delivery(2, 90));
        joiner.object().join(author.object().state());

        author.receive(joiner.update(tree -> tree.remove(1)));
        assertEquals(0, author.object().size());
    }

    @Test
    void bytes_stayTheSame() {
        var replica = counter(1, 100);
        byte[] operation = replica.encode(replica.update(it -> it.increment(3)));
        assertEquals(
                "01996f702d706e2d636f756e7465722e6f7065726174696f6e2d31000000000000000001000200808080ea3006",
                HexFormat.of().formatHex(operation));
        String bare =
                "01986f702d706e2d636f756e7465722e736e617073686f742d310100000000000000000100010103000001000100808080ea30000000";
        assertEquals("0202" + bare + "0516865f", HexFormat.of().formatHex(replica.snapshot()));
        assertEquals(
                3,
                OpReplica.restore(OpPnCounter.type(), HexFormat.of().parseHex(bare))
                        .object()
                        .value()
                        .longValue());
    }

    @Test
    void stateWithoutItsVersion_doesNotContinueItsIdentity() {
        var before = new OpReplica<>(new OpAddWinsSet<String>(), delivery(1, 100));
        before.update(set -> set.add("kept"));
        var after = new OpReplica<>(new OpAddWinsSet<String>(), delivery(1, 101));
        after.object().join(before.object().state());

        assertThrows(IllegalStateException.class, () -> after.update(set -> set.add("lost")));
    }
}
