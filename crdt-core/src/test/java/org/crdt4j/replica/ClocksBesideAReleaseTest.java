// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.crdt4j.released.ReleasedVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica of today beside one of the last release. Each takes the writes of the other, whatever their times are. */
@Tag("slow")
final class ClocksBesideAReleaseTest {

    private static final long START = 1_800_000_000_000L;
    private static final long DAY = 86_400_000;

    /** A replica with a map and a clock that the test sets. */
    public interface Peer {
        void setClock(long millis);

        void put(String key, int value);

        Map<String, Integer> prices();

        byte[] digest();

        List<byte[]> receive(byte[] message);
    }

    /** Runs on the classes of any version. */
    public static final class Program implements Peer {
        private long now = START;
        final Replica replica =
                Replica.builder("peer").time(() -> Instant.ofEpochMilli(now)).open();

        @Override
        public void setClock(long millis) {
            now = millis;
        }

        @Override
        public void put(String key, int value) {
            replica.map("prices").put(key, value);
        }

        @Override
        public Map<String, Integer> prices() {
            return Map.copyOf(replica.<String, Integer>map("prices").snapshot());
        }

        @Override
        public byte[] digest() {
            return replica.digest();
        }

        @Override
        public List<byte[]> receive(byte[] message) {
            List<byte[]> replies = new ArrayList<>();
            replica.receive(message).replies().forEachRemaining(replies::add);
            return replies;
        }
    }

    private final Program today = new Program();

    private static void deliver(Peer from, Peer to, byte[] message) {
        to.receive(message).forEach(reply -> deliver(to, from, reply));
    }

    private void exchange(Peer old) {
        for (int round = 0; round < 3; round++) {
            deliver(today, old, today.digest());
            deliver(old, today, old.digest());
        }
    }

    private void assertAgreed(Map<String, Integer> prices, Peer old) {
        exchange(old);
        assertEquals(prices, today.prices());
        assertEquals(prices, old.prices());
        assertEquals(0, today.replica.stats().divergences());
    }

    @Test
    void rightClocks_letTheLaterWriteWin() {
        Peer old = ReleasedVersion.last().start(Peer.class, Program.class);
        old.put("tea", 1);
        today.put("milk", 1);
        old.setClock(START + 1_000);
        today.setClock(START + 1_000);
        old.put("milk", 2);
        today.put("tea", 2);

        assertAgreed(Map.of("tea", 2, "milk", 2), old);
        assertEquals(Map.of(), today.replica.parts().writersAhead());
    }

    @Test
    void fastReleasedPeer_isAcceptedAtOnce_andWritesNothingAgainWhenItsClockIsCorrected() {
        Peer old = ReleasedVersion.last().start(Peer.class, Program.class);
        old.setClock(START + DAY);
        old.put("tea", 1);
        old.put("milk", 1);
        assertAgreed(Map.of("tea", 1, "milk", 1), old);
        today.put("tea", 2);
        assertAgreed(Map.of("tea", 2, "milk", 1), old);

        old.setClock(START + 1_000);
        assertAgreed(Map.of("tea", 2, "milk", 1), old);
    }

    @Test
    void fastPeerOfToday_isAcceptedAtOnce() {
        Peer old = ReleasedVersion.last().start(Peer.class, Program.class);
        today.setClock(START + DAY);
        today.put("tea", 1);

        assertAgreed(Map.of("tea", 1), old);
    }
}
