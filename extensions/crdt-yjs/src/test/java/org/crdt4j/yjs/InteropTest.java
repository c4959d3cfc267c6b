// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two documents of the real Yjs and one of ours are edited concurrently; updates arrive late, twice, reordered, or never. */
@Tag("slow")
final class InteropTest {

    private static final byte[] NOTHING = {};

    @Test
    void randomHistories_endEqual() throws Exception {
        try (RealYjs yjs = RealYjs.start()) {
            int count = Scale.of(6, 40);
            for (int seed = 1; seed <= count; seed++) {
                try {
                    new History(yjs, new SplittableRandom(seed)).run();
                } catch (RuntimeException | AssertionError failure) {
                    throw new AssertionError("history " + seed, failure);
                }
            }
        }
    }

    @Test
    void positions_areThoseOfYjs() throws Exception {
        try (RealYjs yjs = RealYjs.start()) {
            int count = Scale.of(10);
            for (int seed = 1; seed <= count; seed++) {
                SplittableRandom random = new SplittableRandom(seed);
                RealYjs.Doc theirs = yjs.new Doc(0, 7, true);
                YDocument ours = Described.open(new YDocument(8));
                for (int i = 0; i < 20; i++) {
                    theirs.edit(random.nextInt());
                }
                ours.apply(theirs.updateSince(NOTHING, 1));
                YText text = ours.text("t");
                List<String> positions = new ArrayList<>();
                for (int index = 0; index <= text.length(); index++) {
                    positions.add(YPosition.before(text, index).json());
                    positions.add(YPosition.after(text, index).json());
                }
                assertEquals(theirs.positions(), positions, "seed " + seed);
                for (int i = 0; i < 10; i++) {
                    theirs.edit(random.nextInt());
                }
                ours.apply(theirs.updateSince(ours.stateVector(), 1));
                List<String> indexes = positions.stream()
                        .map(json ->
                                String.valueOf(new YPosition(json).indexIn(text).orElse(-1)))
                        .toList();
                assertEquals(theirs.indexes(positions), String.join(",", indexes), "seed " + seed);
            }
        }
    }

    @Test
    void documentsAndSnapshotsStoredByYjs_open() throws Exception {
        try (RealYjs yjs = RealYjs.start();
                Replica replica = Replica.builder("dublin").open()) {
            for (int seed = 1; seed <= Scale.of(10); seed++) {
                SplittableRandom random = new SplittableRandom(seed);
                int version = 1 + seed % 2;
                RealYjs.Doc theirs = yjs.new Doc(0, 7, false);
                random.ints(20).forEach(theirs::edit);
                String earlier = theirs.describe();
                byte[] snapshot = theirs.snapshot(version);
                random.ints(20).forEach(theirs::edit);
                byte[] stored = theirs.updateSince(NOTHING, version);

                YDocument restored =
                        version == 1 ? YSnapshots.restore(stored, snapshot) : YSnapshots.restoreV2(stored, snapshot);
                assertEquals(earlier, Described.of(Described.open(restored)), "seed " + seed);

                ReplicatedYDocument page = ReplicatedYDocument.of(replica, "page" + seed);
                assertTrue(version == 1 ? page.apply(stored) : page.applyV2(stored));
                RealYjs.Doc again = yjs.new Doc(1, 9, true);
                again.apply(page.read(version == 1 ? YDocument::encode : YDocument::encodeV2), version);
                assertEquals(theirs.describe(), again.describe(), "seed " + seed);
            }
        }
    }

    /** One history with the peers 0 and 1 of Yjs, and 2 of ours. */
    private static final class History {
        private final RealYjs yjs;
        private final SplittableRandom random;
        private final boolean isCollecting;
        private final List<RealYjs.Doc> theirs = new ArrayList<>();
        private final YDocument ours;
        private final List<List<List<byte[]>>> queues =
                List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());

        History(RealYjs yjs, SplittableRandom random) {
            this.yjs = yjs;
            this.random = random;
            isCollecting = random.nextInt(5) > 0;
            theirs.add(yjs.new Doc(0, client(0), isCollecting));
            theirs.add(yjs.new Doc(1, client(1), isCollecting));
            ours = ours(client(2));
        }

        private long client(int peer) {
            return random.nextLong(random.nextBoolean() ? 1L << 53 : 1L << 7) / 8 * 8 + peer;
        }

        private YDocument ours(long client) {
            YDocument document = Described.open(new YDocument(client));
            document.store.isCollecting = isCollecting;
            document.store.itemsInABlock = 4;
            return document;
        }

        void run() {
            ours.onChange(change -> {
                if (change.isLocal()) {
                    send(2, List.of(change.update(), ours.store.document.encodeV2()));
                }
            });
            for (int steps = 5 + random.nextInt(60); steps > 0; steps--) {
                int peer = random.nextInt(3);
                if (random.nextBoolean()) {
                    edit(peer);
                } else {
                    deliver(peer);
                }
            }
            RealYjs.Doc early = yjs.new Doc(2, client(3), isCollecting);
            early.apply(state(2, NOTHING, 2), 2);
            for (int round = 0; round < 4; round++) {
                synchronise();
            }
            check();
            early.apply(ours.updateSince(early.stateVector()), 1);
            assertEquals(Described.of(ours), early.describe(), "what came while updates waited at the Java peer");
            assertFalse(early.isWaiting());
        }

        private void edit(int peer) {
            if (peer == 2) {
                RandomEdits.make(ours, random);
            } else {
                List<byte[]> update = theirs.get(peer).edit(random.nextInt());
                if (!update.isEmpty()) {
                    send(peer, update);
                }
            }
        }

        private void send(int from, List<byte[]> update) {
            for (int to = 0; to < 3; to++) {
                if (to != from && random.nextInt(10) > 0) {
                    queues.get(to).add(update);
                    if (random.nextInt(20) == 0) {
                        queues.get(to).add(update);
                    }
                }
            }
        }

        private void deliver(int to) {
            List<List<byte[]>> queue = queues.get(to);
            for (int left = random.nextInt(4); left >= 0 && !queue.isEmpty(); left--) {
                int next = random.nextInt(3) == 0 ? random.nextInt(queue.size()) : 0;
                int version = 1 + random.nextInt(2);
                apply(to, queue.remove(next).get(version - 1), version);
            }
        }

        private void apply(int to, byte[] update, int version) {
            if (to < 2) {
                theirs.get(to).apply(update, version);
            } else if (version == 1) {
                ours.apply(update);
            } else {
                ours.applyV2(update);
            }
        }

        private byte[] vector(int peer) {
            return peer == 2 ? ours.stateVector() : theirs.get(peer).stateVector();
        }

        private byte[] state(int peer, byte[] vector, int version) {
            if (peer < 2) {
                return theirs.get(peer).updateSince(vector, version);
            }
            if (vector.length == 0) {
                return version == 1 ? ours.encode() : ours.encodeV2();
            }
            return ours.updateSince(vector);
        }

        private void synchronise() {
            for (int from = 0; from < 3; from++) {
                for (int to = 0; to < 3; to++) {
                    if (from != to) {
                        int version = from == 2 ? 1 : 1 + random.nextInt(2);
                        apply(to, state(from, vector(to), version), version);
                    }
                }
            }
        }

        private void check() {
            String described = theirs.get(0).describe();
            assertEquals(described, theirs.get(1).describe(), "the two of Yjs differ");
            assertEquals(described, Described.of(ours));
            assertArrayEquals(theirs.get(0).stateVector(), ours.stateVector(), "state vector");
            assertFalse(ours.isWaiting(), "something waits");
            YDocument again = ours(client(5));
            again.apply(theirs.get(0).updateSince(NOTHING, 1));
            assertEquals(described, Described.of(again), "loaded from Yjs");
            assertArrayEquals(deletes(again), deletes(ours), "delete set");
            again = ours(client(5));
            again.applyV2(ours.encodeV2());
            assertEquals(described, Described.of(again), "loaded from ourselves");
            RealYjs.Doc fresh = yjs.new Doc(3, client(4), isCollecting);
            fresh.apply(ours.encode(), 1);
            assertEquals(described, fresh.describe(), "loaded into Yjs");
        }

        /* Returns the update for a peer that has all items. */
        private static byte[] deletes(YDocument document) {
            return document.updateSince(document.stateVector());
        }
    }
}
