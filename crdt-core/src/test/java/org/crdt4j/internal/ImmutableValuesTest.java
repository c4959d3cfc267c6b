// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.AbstractList;
import java.util.Collections;
import java.util.List;
import java.util.RandomAccess;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;
import org.junit.jupiter.api.Test;

/** Whether a large value can change is decided once, and not by each read. */
final class ImmutableValuesTest {

    private static final AtomicInteger VISITS = new AtomicInteger();

    /** A node whose children count how often they are visited. */
    record Watched(List<Watched> children) {
        Watched {
            List<Watched> own = List.copyOf(children);
            final class Counting extends AbstractList<Watched> implements RandomAccess {
                @Override
                public Watched get(int index) {
                    VISITS.incrementAndGet();
                    return own.get(index);
                }

                @Override
                public int size() {
                    return own.size();
                }
            }
            children = Collections.unmodifiableList(new Counting());
        }

        static Watched tree(int depth) {
            return new Watched(IntStream.range(0, depth == 0 ? 0 : 6)
                    .mapToObj(_ -> tree(depth - 1))
                    .toList());
        }
    }

    record Album(List<Object> pages) {}

    private final Codec codec = Codec.builder()
            .register(Watched.class, 100)
            .register(Album.class, 101)
            .build();
    private final Replica writer = Replica.builder("writer").codec(codec).open();

    @Test
    void treeOfSmallLists_isSearchedByNoRead_atItsWriterOrAtAPeer() {
        writer.map("trees").put("a", Watched.tree(3));
        Replica peer = Replica.builder("peer").codec(codec).open();
        writer.deltasSince(peer.version()).forEach(peer::receive);
        for (Replica replica : List.of(writer, peer)) {
            ReplicatedMap<String, Watched> trees = replica.map("trees");
            VISITS.set(0);
            assertSame(trees.get("a").orElseThrow(), trees.snapshot().get("a"));
            assertEquals(0, VISITS.get());
        }
    }

    @Test
    void largeValue_withAnArrayAtItsEnd_isCopiedByEachRead() {
        ReplicatedMap<String, Album> albums = writer.map("albums");
        albums.put(
                "a",
                new Album(IntStream.range(0, 200)
                        .mapToObj(page -> page < 199 ? (Object) ("page " + page) : new byte[] {1})
                        .toList()));
        for (int read = 0; read < 2; read++) {
            assertNotSame(
                    albums.get("a").orElseThrow().pages().getLast(),
                    albums.get("a").orElseThrow().pages().getLast());
        }
    }

    @Test
    void decisionAboutAStoredValue_doesNotAdmitAWrittenView() {
        Watched tree = Watched.tree(3);
        assertTrue(ImmutableValues.STORED.include(tree));
        assertFalse(ImmutableValues.WRITTEN.include(tree));
    }
}
