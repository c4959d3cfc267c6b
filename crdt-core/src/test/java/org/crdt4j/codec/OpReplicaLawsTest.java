// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.house.Scale;
import org.crdt4j.op.CausalDelivery;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpReplica;
import org.crdt4j.op.OpSequence;
import org.crdt4j.op.OpText;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every operation-based type with crashes between sending and saving, late joiners, slow clocks and compaction. */
@Tag("laws")
class OpReplicaLawsTest {

    private static final Codec CODEC = TypeCase.codec();
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    static Stream<OperationCase<?, ?, ?>> types() {
        return Stream.concat(OperationCase.all().stream(), Stream.of(EveryType.wishes()));
    }

    @ParameterizedTest
    @MethodSource("types")
    <T extends OpCrdt<O, S, ?>, O, S extends Delta<S>> void replica_hasTheValueOfItsOperations(
            OperationCase<T, O, S> type) {
        // The case of the map writes with times in the past, which a compacted map refuses. The next test compacts one.
        check(type, !type.type().name().equals(OpLastWriterWinsMap.type().name()));
    }

    @Test
    void compactedMap_hasTheValueOfItsOperations() {
        check(
                new OperationCase<>(
                        OpLastWriterWinsMap.<Integer, Integer>type(),
                        (map, random) -> random.nextBoolean()
                                ? map.remove(random.nextInt(3))
                                : map.put(random.nextInt(3), random.nextInt())),
                true);
    }

    private static <T extends OpCrdt<O, S, ?>, O, S extends Delta<S>> void check(
            OperationCase<T, O, S> type, boolean compacts) {
        for (int seed = 0; seed < Scale.of(3, 30); seed++) {
            Run<T, O, S> run = new Run<>(type, new Random(seed));
            assertDoesNotThrow(() -> run.run(compacts), "seed " + seed);
        }
    }

    @ParameterizedTest
    @MethodSource("types")
    <T extends OpCrdt<O, S, ?>, O, S extends Delta<S>> void operationsOfAJoinedState_countOnceOrAreRefused(
            OperationCase<T, O, S> type) {
        for (int seed = 0; seed < Scale.of(2, 20); seed++) {
            var history = type.history(new Random(seed), 20);
            T expected = type.type().create();
            var joiner = new OpReplica<>(type.type().create(), ReplicaId.of(9), new HybridClock(() -> START));
            history.states().forEach(joiner.object()::join);
            history.operations().forEach(expected::effect);
            if (expected instanceof OpText || expected instanceof OpSequence<?>) {
                assertThrows(
                        IllegalStateException.class, () -> history.operations().forEach(joiner::receive));
            } else {
                history.operations().forEach(joiner::receive);
            }
            joiner.checkInvariants();
            assertEquals(expected.value(), joiner.object().value(), "seed " + seed);
        }
    }

    @ParameterizedTest
    @MethodSource("types")
    <T extends OpCrdt<O, S, ?>, O, S extends Delta<S>> void cutSnapshot_changesNothing(OperationCase<T, O, S> type) {
        var author = new OpReplica<>(type.type(), CODEC);
        Random random = new Random(1);
        author.update(object -> type.preparer().apply(object, random));
        byte[] whole = author.snapshot();
        var joiner = new OpReplica<>(type.type(), CODEC);
        byte[] before = joiner.snapshot();
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThrows(CrdtException.class, () -> joiner.join(cut));
        }
        assertArrayEquals(before, joiner.snapshot());
    }

    /** An operation, with the version that its author had before it. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Made<O>(Tagged<O> operation, byte[] message, VersionVector past) {}

    private static final class Run<T extends OpCrdt<O, S, ?>, O, S extends Delta<S>> {

        private static final int STEPS = 80;
        private static final int MAX_MEMBERS = 5;

        private final OperationCase<T, O, S> type;
        private final Random random;
        private final List<Member> members = new ArrayList<>();
        private final List<Made<O>> made = new ArrayList<>();
        private long millis = START.toEpochMilli();

        private final class Member {
            OpReplica<T, O> replica = new OpReplica<>(type.type(), CODEC, delivery(ReplicaId.random(random)));
            byte[] stored = replica.snapshot();
            VersionVector storedVersion = VersionVector.empty();

            void save() {
                stored = replica.snapshot();
                storedVersion = replica.delivered();
            }

            void restore(ReplicaId replicaId) {
                replica = OpReplica.restore(type.type(), CODEC, stored, delivery(replicaId));
                assertEquals(storedVersion, replica.delivered());
            }
        }

        Run(OperationCase<T, O, S> type, Random random) {
            this.type = type;
            this.random = random;
        }

        private CausalDelivery<O> delivery(ReplicaId replicaId) {
            int behind = random.nextInt(30_000);
            return new CausalDelivery<>(replicaId, new HybridClock(() -> Instant.ofEpochMilli(millis - behind)));
        }

        void run(boolean compacts) {
            members.add(new Member());
            members.add(new Member());
            update(any(members));
            for (int step = 0; step < STEPS; step++) {
                millis += random.nextInt(3);
                Member member = any(members);
                switch (random.nextInt(16)) {
                    case 0 -> member.save();
                    case 1 -> member.restore(ReplicaId.random(random));
                    case 2 -> crashAndKeepIdentity(member);
                    case 3 -> member.replica.join(any(members).stored);
                    case 4 -> joinLate(member);
                    case 5 -> member.replica.object().compact(compacts ? stableAt(member) : VersionVector.empty());
                    case 6 -> members.forEach(this::catchUp);
                    case 7, 8, 9, 10 -> member.replica.receiveEncoded(any(made).message);
                    default -> update(member);
                }
                check(member);
            }
            members.forEach(this::catchUp);
            members.forEach(this::check);
        }

        private <E> E any(List<E> all) {
            return all.get(random.nextInt(all.size()));
        }

        private void update(Member member) {
            VersionVector past = member.replica.delivered();
            Tagged<O> operation =
                    member.replica.update(object -> type.preparer().apply(object, random));
            for (Made<O> earlier : made) {
                assertFalse(earlier.operation.dot().equals(operation.dot()), "a number is used once");
                assertTrue(
                        !past.covers(earlier.operation.dot())
                                || earlier.operation.time().compareTo(operation.time()) < 0,
                        "an operation is later than all that its author had");
            }
            made.add(new Made<>(operation, member.replica.encode(operation), past));
        }

        private void crashAndKeepIdentity(Member member) {
            ReplicaId replicaId = member.replica.replica();
            member.restore(replicaId);
            List<Made<O>> lost = made.stream()
                    .filter(each -> each.operation.dot().replica().equals(replicaId))
                    .filter(each -> !member.storedVersion.covers(each.operation.dot()))
                    .toList();
            if (!lost.isEmpty()) {
                assertThrows(DuplicateReplicaException.class, () -> member.replica.receiveEncoded(any(lost).message));
                assertThrows(IllegalStateException.class, () -> update(member));
                member.save();
                member.restore(replicaId);
                assertThrows(IllegalStateException.class, () -> update(member));
                member.restore(ReplicaId.random(random));
            }
        }

        private void joinLate(Member peer) {
            Member joiner = new Member();
            joiner.replica.join(peer.replica.snapshot());
            assertEquals(peer.replica.delivered(), joiner.replica.delivered());
            assertEquals(peer.replica.pending(), joiner.replica.pending());
            joiner.save();
            if (members.size() == MAX_MEMBERS) {
                members.remove(0);
            }
            members.add(joiner);
            update(joiner);
            check(joiner);
        }

        private void catchUp(Member member) {
            made.forEach(each -> member.replica.receiveEncoded(each.message));
            assertTrue(made.stream().allMatch(each -> member.replica.delivered().covers(each.operation.dot())));
            assertEquals(0, member.replica.pending());
            member.save();
        }

        /* A member may go back to its snapshot, so only the stored versions count. */
        private VersionVector stableAt(Member member) {
            VersionVector delivered = member.replica.delivered();
            return Stream.concat(
                            members.stream().map(each -> each.storedVersion),
                            made.stream()
                                    .filter(each -> !delivered.covers(each.operation.dot()))
                                    .map(Made::past))
                    .reduce(delivered, VersionVector::meet);
        }

        private void check(Member member) {
            VersionVector delivered = member.replica.delivered();
            T expected = type.type().create();
            for (Made<O> each : made) {
                if (delivered.covers(each.operation.dot())) {
                    assertTrue(delivered.covers(each.past), "an operation follows all that its author had");
                    expected.effect(each.operation);
                }
            }
            member.replica.checkInvariants();
            assertEquals(expected.value(), member.replica.object().value());
        }
    }
}
