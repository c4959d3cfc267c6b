// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.net.message.LinkMessage.PackedReceipt;
import org.crdt4j.net.message.LinkMessage.Receipt;
import org.crdt4j.replica.ReadToken;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A packed receipt is read as it was written, or after a loss without its token. */
final class ReceiptPackerTest {
    private final ReceiptPacker sender = new ReceiptPacker();
    private final ReceiptPacker receiver = new ReceiptPacker();

    private static Receipt receipt(Map<ReplicaId, Long> events) {
        return new Receipt(300, 3, 2, 1, 0, false, ReadToken.of(VersionVector.copyOf(events), VersionVector.empty()));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void tokensThatGrowAndShrink_arrive_alsoAfterLosses(long seed) throws RefusedException {
        Random random = new Random(seed);
        Map<ReplicaId, Long> events = new HashMap<>();
        for (int step = 0; step < 1000; step++) {
            random.ints(random.nextInt(4), 0, 12)
                    .forEach(id -> events.merge(ReplicaId.of(id), 1L + random.nextInt(300), Long::sum));
            events.remove(ReplicaId.of(random.nextInt(200)));
            Receipt receipt = receipt(events);
            if (random.nextInt(10) == 0) {
                sender.pack(receipt);
                assertEquals(receipt.with(null), receiver.unpack(sender.pack(receipt)));
                sender.unpack(receiver.pack(receipt));
            }
            assertEquals(receipt, receiver.unpack(sender.pack(receipt)));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 20, 1000})
    void size_doesNotDependOnTheWriters(int writers) {
        Map<ReplicaId, Long> events = new HashMap<>();
        IntStream.range(0, writers).forEach(id -> events.put(ReplicaId.of(id), 1_000_000L));
        sender.pack(receipt(events));
        events.put(ReplicaId.of(2), 1_000_001L);
        assertEquals(12, sender.pack(receipt(events)).body.length);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "0402",
                "00020100",
                "0002010001000000",
                "000201000000000001",
                "00020100000000000002",
                "00020100000000000000"
            })
    void malformedBytes_areRefused(String hex) throws RefusedException {
        receiver.unpack(sender.pack(receipt(Map.of(ReplicaId.of(1), Long.MAX_VALUE))));
        assertThrows(
                RefusedException.class,
                () -> receiver.unpack(new PackedReceipt(HexFormat.of().parseHex(hex))));
    }
}
