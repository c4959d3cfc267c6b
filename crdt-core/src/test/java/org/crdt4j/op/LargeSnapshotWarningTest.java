// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A replica warns once when its snapshot has passed half of a limit, and its snapshots stay the same. */
final class LargeSnapshotWarningTest {

    private static final Limits DEFAULTS = Codec.standard().limits();
    private static final Map<String, Long> POINTS =
            IntStream.range(0, 50).boxed().collect(Collectors.toMap(player -> "player-" + player, player -> 5L));

    private final CapturedLog log = new CapturedLog(OpReplica.class.getName());

    @AfterEach
    void closeLog() {
        log.close();
    }

    private List<String> warnings() {
        return log.with("OpCounterMap", "half of", "a new object for each period");
    }

    private static void countAtANewReplica(OpReplica<OpCounterMap<String>, OpCounterMap.Add<String>> receiver) {
        var started = new OpReplica<>(OpCounterMap.<String>type());
        receiver.receive(started.update(map -> map.incrementAll(POINTS)));
    }

    @Test
    void items_areWarnedOfOnceAtHalfOfTheLimit() {
        assertOneWarningHalfway(DEFAULTS.withMaxItems(2_000));
    }

    @Test
    void bytes_areWarnedOfOnceAtHalfOfTheLimit() {
        assertOneWarningHalfway(DEFAULTS.withMaxMessageBytes(20_000));
    }

    @Test
    void replicaIds_areWarnedOfOnceAtHalfOfTheLimit() {
        assertOneWarningHalfway(DEFAULTS.withMaxReplicas(40));
    }

    private void assertOneWarningHalfway(Limits limits) {
        var stored =
                new OpReplica<>(OpCounterMap.<String>type(), Codec.standard().with(limits));
        int[] snapshotsByWarnings = new int[2];
        assertThrows(LimitExceededException.class, () -> {
            for (int start = 0; start < 100; start++) {
                countAtANewReplica(stored);
                stored.snapshot();
                assertTrue(warnings().size() <= 1, log::toString);
                snapshotsByWarnings[warnings().size()]++;
            }
        });
        assertTrue(snapshotsByWarnings[0] > 10);
        assertEquals(snapshotsByWarnings[0], snapshotsByWarnings[1], 2.0);
    }

    @Test
    void snapshotThatWarns_hasTheSameBytes_andIsRestored() {
        for (Codec form : List.of(Codec.standard(), Codec.standard().compressed())) {
            Codec codec = form.with(DEFAULTS.withMaxItems(1_000));
            var stored = new OpReplica<>(OpCounterMap.<String>type(), codec);
            IntStream.range(0, 12).forEach(start -> countAtANewReplica(stored));
            byte[] first = stored.snapshot();

            assertArrayEquals(stored.snapshot(), first);
            var restored = OpReplica.restore(OpCounterMap.<String>type(), codec, first);
            assertEquals(60, restored.object().get("player-7"));
        }
        assertEquals(2, warnings().size());
    }

    @Test
    void snapshotBeyondTheLimit_isRefusedWithTheTrueLimit() {
        Codec codec = Codec.standard().with(DEFAULTS.withMaxItems(100));
        var stored = new OpReplica<>(OpCounterMap.<String>type(), codec);
        IntStream.range(0, 3).forEach(start -> countAtANewReplica(stored));

        String message =
                assertThrows(LimitExceededException.class, stored::snapshot).getMessage();

        assertTrue(message.contains("maxItems = 100 "), message);
        assertEquals(List.of(), warnings());
    }
}
