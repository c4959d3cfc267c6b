// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaHeap;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.replica.inspect.HeapSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A read builds only what has changed since the last one, and has the same result as a first read. */
final class KeptRecordsTest extends TwoWriters {

    @MergeAs(Kind.DOCUMENT)
    record Song(int id, String title, int plays) {
        Song {
            if (plays < 0) {
                throw new IllegalArgumentException("plays");
            }
        }
    }

    record Album(
            String name,
            @MergeById("id") List<Song> songs,
            @MergeByKey Map<String, Song> bonus,
            Set<String> tags) {

        static Album of(int songs) {
            List<Song> all = IntStream.range(0, songs)
                    .mapToObj(id -> new Song(id, "Song", 0))
                    .toList();
            return new Album("Live", all, Map.of("a", all.get(0), "b", all.get(1)), Set.of("rock"));
        }

        Album played(int index) {
            List<Song> copy = new ArrayList<>(songs);
            Song song = copy.get(index);
            copy.set(index, new Song(song.id, song.title, song.plays + 1));
            return new Album(name, copy, bonus, tags);
        }
    }

    @Test
    void editsOfALongList_leaveTheListsOfEarlierReadsAsTheyWere() {
        Album expected = Album.of(600);
        ann.write(expected);
        Album first = ann.read(Album.class);
        for (int index : new int[] {0, 255, 256, 511, 512, 599}) {
            expected = expected.played(index);
            ann.updateOrCreate(Album.class, it -> it.played(index));
            assertEquals(expected, ann.read(Album.class));
        }

        assertEquals(Album.of(600), first);
    }

    private static RecordList<Song> songsIn(Document album) {
        return album.at("songs").records(Song.class, "id");
    }

    @Test
    void unchangedParts_areTheSameObjects() {
        bothHave(Album.of(30));
        Album first = ann.read(Album.class);
        assertSame(first, ann.read(Album.class));

        dublin.update(transaction -> transaction.document("shared").updateOrCreate(Album.class, it -> it.played(1)));
        bob.update(it -> songsIn(it).moveToEnd(0));
        bob.update(it -> it.at("bonus", "a", "plays").assign(7));
        exchange();
        Album second = ann.read(Album.class);

        assertEquals(new Song(1, "Song", 1), second.songs().get(0));
        assertEquals(new Song(0, "Song", 7), second.bonus().get("a"));
        assertSame(first.songs().get(0), second.songs().get(29));
        assertSame(first.songs().get(2), second.songs().get(1));
        assertSame(first.bonus().get("b"), second.bonus().get("b"));
        assertSame(first.tags(), second.tags());
    }

    @Test
    void editAndRead_allocateOnlyReferencesForTheOtherItems() {
        long small = bytesOfEdits(dublin.document("small"), madrid.document("small"), 20);
        long large = bytesOfEdits(ann, bob, 1_020);

        assertTrue(large - small < 1_000 * 60, () -> small + " bytes, and " + large + " with 1,000 further items");
    }

    /* returns the least that an update and a read at each replica allocate */
    private long bytesOfEdits(ReplicatedDocument writer, ReplicatedDocument reader, int songs) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        writer.write(Album.of(songs));
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 6; round++) {
            exchange();
            long before = threads.getCurrentThreadAllocatedBytes();
            writer.updateOrCreate(Album.class, it -> it.played(3));
            assertEquals(round + 1, writer.read(Album.class).songs().get(3).plays());
            assertEquals(round, reader.read(Album.class).songs().get(3).plays());
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        return least;
    }

    record Copied(int id, Set<String> names) {
        Copied {
            names = new HashSet<>(names);
        }
    }

    record Open(
            @MergeById("id") List<Copied> items,
            @MergeByKey Map<String, Copied> entries,
            @MergeAs(Kind.REGISTER) ArrayList<String> lines,
            Song song) {

        static Open create() {
            Copied copied = new Copied(1, Set.of("a"));
            return new Open(
                    List.of(copied), Map.of("k", copied), new ArrayList<>(List.of("a")), new Song(1, "Song", 0));
        }
    }

    @Test
    void changeOfAMutablePart_doesNotReachTheNextRead() {
        bothHave(Open.create());
        for (int round = 0; round < 3; round++) {
            Open read = bob.read(Open.class);
            assertEquals(Open.create(), read);
            read.items().get(0).names().clear();
            read.entries().values().forEach(entry -> entry.names().clear());
            read.lines().clear();

            assertNotSame(read, bob.read(Open.class));
            assertSame(read.song(), bob.read(Open.class).song());
        }
    }

    @Test
    void transactionThatFails_leavesNothingInTheNextRead() {
        ann.write(Album.of(3));
        assertThrows(
                IllegalStateException.class,
                () -> dublin.update(transaction -> {
                    transaction.document("shared").updateOrCreate(Album.class, it -> it.played(1));
                    throw new IllegalStateException(
                            transaction.document("shared").read(Album.class).toString());
                }));

        assertEquals(Album.of(3), ann.read(Album.class));
    }

    @Test
    void afterAnyChanges_aReadEqualsThatOfANewReplica() {
        bothHave(Album.of(20));
        for (int seed = 0; seed < Scale.of(20, 200); seed++) {
            Random random = new Random(seed * 7919L);
            ReplicatedDocument album = random.nextInt(3) == 0 ? ann : bob;
            album.update(it -> changeAtRandom(it, random));
            if (random.nextInt(3) == 0) {
                exchange();
            }
            try (Replica fresh = Replica.builder("fresh").open()) {
                madrid.deltasSince(VersionVector.empty()).forEach(fresh::receive);
                assertEquals(fresh.document("shared").read(Album.class), bob.read(Album.class), "seed " + seed);
            }
        }
    }

    private static void changeAtRandom(Document album, Random random) {
        int id = random.nextInt(22);
        switch (random.nextInt(8)) {
            case 0 -> songsIn(album).remove(id);
            case 1 -> songsIn(album).moveBefore(id, random.nextInt(22));
            case 2 -> {
                songsIn(album).remove(id);
                songsIn(album).add(new Song(id, "New", 0));
            }
            case 3 -> album.at("bonus", "k" + id % 3, "plays").assign(random.nextInt(4) - 1);
            case 4 -> album.at("bonus", "k" + id % 3).remove();
            case 5 -> album.at("tags").add("t" + id);
            default -> album.at("songs", String.valueOf(id), "plays").assign(random.nextInt(4) - 1);
        }
    }

    @Test
    @Tag("slow")
    void editAmongFiveThousandItems_allocatesLessThan200Kilobytes() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        ann.write(Album.of(5_000));
        long bytes = IntStream.range(0, 6)
                .mapToLong(index -> {
                    long before = threads.getCurrentThreadAllocatedBytes();
                    ann.updateOrCreate(Album.class, it -> it.played(index));
                    return threads.getCurrentThreadAllocatedBytes() - before;
                })
                .min()
                .orElseThrow();

        assertTrue(bytes < 200_000, () -> bytes + " bytes");
    }

    @Test
    @Tag("slow")
    void removedContent_isNotKept_whereverTheRemovalComesFrom() {
        Song large = new Song(99, "la".repeat(500_000), 0);
        Album small = Album.of(30);
        List<Song> songs = new ArrayList<>(small.songs());
        songs.add(large);
        Album full = new Album(large.title(), songs, Map.of("c", large), Set.of(large.title()));
        List<Runnable> removals = List.of(
                () -> ann.write(small),
                () -> dublin.update(
                        transaction -> transaction.document("shared").write(small)),
                () -> ann.update(it -> List.of("name", "songs", "bonus", "tags")
                        .forEach(name -> it.at(name).remove())),
                ann::delete);
        for (Runnable removal : removals) {
            ann.write(full);
            assertAgreeOn(full);

            removal.run();
            exchange();

            for (Replica replica : List.of(dublin, madrid)) {
                long withReads = ReplicaHeap.of(replica); // it includes the recent messages
                ReplicaHeap.dropKeptReads(replica);
                long heap = withReads
                        - ReplicaHeap.of(replica)
                        + HeapSize.ofValue(replica.document("shared").read(Document::frozenStore));
                assertTrue(heap < 500_000, () -> heap + " bytes after removal " + removals.indexOf(removal));
            }
        }
    }

    @Test
    void keptRecords_areCountedAndCanBeDropped_alsoInAMapOfDocuments() {
        bothHave(Album.of(300));
        var albums = madrid.mapOf("albums", Document.type());
        albums.update("a", it -> it.write(Album.of(300)));
        Supplier<List<Album>> read = () -> List.of(
                bob.read(Album.class),
                albums.read("a", it -> it.read(Album.class)).orElseThrow());
        List<Album> first = read.get();
        assertSame(first.get(1), read.get().get(1));
        long counted = madrid.parts().state().takeKeptBytes();
        long heap = ReplicaHeap.of(madrid);

        ReplicaHeap.dropKeptReads(madrid);

        long freed = heap - ReplicaHeap.of(madrid);
        assertTrue(freed > 600 * 24 && freed <= counted, () -> freed + " bytes freed, " + counted + " counted");
        assertEquals(first, read.get());
    }
}
