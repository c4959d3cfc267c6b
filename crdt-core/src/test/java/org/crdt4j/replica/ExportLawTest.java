// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.replica.message.BatchLimits;
import org.crdt4j.replica.sync.Export;
import org.crdt4j.replica.sync.Replies;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever happens to a replica during its export, an importer gets what an answer at the start of the export would have given it. */
final class ExportLawTest {

    record Parcel(int grams) {}

    private static final Codec WITH_PARCELS =
            Codec.builder().register(Parcel.class, 100).build();
    private static final List<String> ACCOUNTS = List.of("a/account", "m/account", "z/account");

    private Random random;
    private long now = 1_000_000_000;
    private long replicaIds;
    private Replica exporter;
    private Replica peer;
    private boolean hasTransactions;

    static LongStream seeds() {
        return LongStream.range(0, Scale.of(3, 30));
    }

    private ReplicaBuilder builder() {
        return Replica.builder("r")
                .id(ReplicaId.of(++replicaIds))
                .time(() -> Instant.ofEpochMilli(now))
                .ticker(() -> now * 1_000_000);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void export_hasTheStateOfItsStart(long seed) {
        random = new Random(seed * 0x9E37_79B9L);
        hasTransactions = random.nextInt(4) > 0;
        ReplicaBuilder settings = builder()
                .storage(new InMemoryStorage())
                .retention(random.nextBoolean() ? Duration.ZERO : Duration.ofDays(99))
                .batchLimits(new BatchLimits(1 + random.nextInt(200), 1 + random.nextInt(4), 1)
                        .withParts(1 << 20, 2 + random.nextInt(16)));
        exporter = (random.nextBoolean() ? settings : settings.forgetAfter(Duration.ofMinutes(5))).open();
        peer = builder().codec(WITH_PARCELS).open();
        Codec codec = random.nextBoolean() ? WITH_PARCELS : Codec.builder().build();
        Replica expected = builder().codec(codec).open();
        Replica importer = builder().codec(codec).open();
        act(40);
        if (random.nextBoolean()) {
            List<byte[]> earlier = exporter.deltasSince(VersionVector.empty());
            earlier.forEach(expected::receive);
            earlier.forEach(importer::receive);
        }
        act(40);

        exporter.messagesSince(VersionVector.empty()).forEachRemaining(expected::receive);
        List<byte[]> export = new ArrayList<>();
        Export.write(new Replies(exporter.state(), exporter.parts().lock(), () -> {}, () -> {}, () -> {}), message -> {
            assertFalse(exporter.parts().lock().isHeld());
            export.add(message);
            act(random.nextInt(12));
        });
        for (byte[] message : export) {
            assertEquals(List.of(), importer.receive(message).refusals());
            assertEquals(
                    0,
                    ACCOUNTS.stream()
                            .mapToLong(name -> importer.pnCounter(name).value())
                            .sum());
        }
        Invariants.check(importer);
        assertEqual(expected, importer);
        assertEqual(readerOf(expected), readerOf(importer));
    }

    private Replica readerOf(Replica source) {
        Replica reader = builder().codec(WITH_PARCELS).open();
        source.deltasSince(VersionVector.empty()).forEach(reader::receive);
        return reader;
    }

    private static void assertEqual(Replica expected, Replica actual) {
        assertEquals(RandomEdits.values(expected), RandomEdits.values(actual));
        assertEquals(expected.readToken().upTo(), actual.readToken().upTo());
        assertEquals(expected.version(), actual.version());
        assertEquals(expected.typeConflicts(), actual.typeConflicts());
        assertEquals(expected.unreadable().size(), actual.unreadable().size());
    }

    private void act(int steps) {
        for (int step = 0; step < steps; step++) {
            now += random.nextInt(20_000);
            Replica writer = random.nextInt(3) == 0 ? peer : exporter;
            String name = (char) ('a' + 6 * random.nextInt(5)) + "/";
            switch (random.nextInt(14)) {
                case 0 -> writer.set(name + "cart").add(random.nextInt(9));
                case 1 -> writer.set(name + "cart").delete();
                case 2 ->
                    writer.operations(name + "operations", OpAddWinsSet.<Integer>type())
                            .update(set -> set.add(random.nextInt(9)));
                case 3 ->
                    writer.operations(name + "operations", OpAddWinsSet.<Integer>type())
                            .delete();
                case 4 -> Talk.pushes(peer, same -> changeParcels(name)).forEach(exporter::receive);
                case 5 -> peer.deltasSince(exporter.version()).forEach(exporter::receive);
                case 6 -> exporter.deltasSince(peer.version()).forEach(peer::receive);
                case 7 -> exporter.compact();
                case 8 -> createWithTwoTypes(name + now);
                default -> edit(writer);
            }
        }
    }

    /* The exporter cannot read them. */
    private void changeParcels(String prefix) {
        if (random.nextInt(4) == 0) {
            peer.set(prefix + "parcels").delete();
        } else if (hasTransactions && random.nextBoolean()) {
            peer.update(tx -> {
                tx.set(prefix + "parcels").add(new Parcel(random.nextInt(9)));
                tx.set("g/cart").add(random.nextInt(9));
            });
        } else {
            peer.set(prefix + "parcels").add(new Parcel(random.nextInt(9)));
        }
    }

    private void createWithTwoTypes(String name) {
        exporter.counter(name).increment();
        peer.set(name).addAll(List.of(1, 2, 3, 4, 5));
    }

    private void edit(Replica writer) {
        if (!hasTransactions) {
            RandomEdits.makeSingly(writer, random, 3);
            return;
        }
        RandomEdits.make(writer, random, 3);
        writer.update(tx -> {
            tx.pnCounter(ACCOUNTS.get(random.nextInt(3))).increment(7);
            tx.pnCounter(ACCOUNTS.get(random.nextInt(3))).increment(-7);
        });
    }
}
