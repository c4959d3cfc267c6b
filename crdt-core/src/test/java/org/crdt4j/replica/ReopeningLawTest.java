// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.failures.ReopeningLaw;
import org.crdt4j.failures.StoredReplica;
import org.crdt4j.replica.message.BatchLimits;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The law for a replica. Every other history has a call after each step of a snapshot, in which one object is larger than a message. */
final class ReopeningLawTest {

    private static final Codec CODEC = ReopeningLaw.CODEC.with(Limits.defaults().withMaxMessageBytes(4_000));

    static LongStream seeds() {
        return ReopeningLaw.seeds(40);
    }

    private static ReplicaBuilder builder(int id) {
        return Replica.builder("replica " + id)
                .id(ReplicaId.of(id))
                .codec(CODEC)
                .batchLimits(new BatchLimits(300, 2, 3));
    }

    private static List<String> pages(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(page -> page + "x".repeat(100))
                .toList();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void faultyValues_costOnlyTheirObjects(long seed) {
        InMemoryStorage storage = new InMemoryStorage();
        var way = new StoredReplica(
                () -> builder(1).storage(storage).open(), builder(2).open()) {
            @Override
            public void afterCall() {
                if (seed % 2 == 0) {
                    replica.advanceCheckpoint();
                }
            }
        };

        ReopeningLaw.checkBesideFaultyValues(way, seed, 3, 15);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void anyHistory_opensAgain(long seed) {
        InMemoryStorage storage = new InMemoryStorage();
        var way = new StoredReplica(
                () -> builder(1).storage(storage).open(), builder(2).open()) {
            int pages;

            @Override
            public void afterCall() {
                if (seed % 2 == 0) {
                    int before = pages;
                    pages += pages % 100 == 0 ? 50 : 1; // so many are larger than a message too
                    replica.<String>list("large").addAll(pages(before, pages));
                    replica.advanceCheckpoint();
                }
            }
        };

        ReopeningLaw.check(way, seed, 3, 40);

        assertEquals(pages(0, way.pages), way.objects().list("large").snapshot());
        assertEquals(pages(0, way.pages), way.peer().list("large").snapshot());
        Invariants.check(way.objects());
        Talk.among(way.objects(), way.peer());
        assertEquals(0, way.objects().stats().divergences() + way.peer().stats().divergences());
    }
}
