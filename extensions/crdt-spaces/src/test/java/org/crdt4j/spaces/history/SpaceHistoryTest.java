// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.history;

import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.crdt.TextChange;
import org.crdt4j.document.Document;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.house.Scale;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.replica.ObjectChange;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.Stepped;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The history as an application uses it, and what the store has of it. */
final class SpaceHistoryTest {

    private static final String NAME = "doc";

    private final AtomicLong seconds = new AtomicLong(1_000);
    private final MemoryStore store = new MemoryStore(() -> Instant.ofEpochSecond(seconds.get()), new Random(1));
    private final Processes processes = new Processes(store);
    private final Running first = processes.start(SpacesBuilder::keepHistory);
    private final Space space = first.space(NAME);
    private final SpaceHistory history = space.history();

    @AfterEach
    void close() {
        processes.close();
    }

    /* revision n has the value n, and the time 1,000 + n */
    private void write(Space target, int count, int bytes) {
        for (int left = count; left > 0; left--) {
            long number = seconds.incrementAndGet() - 1_000;
            stored(
                    target,
                    () -> target.update(tx -> {
                        tx.<Long>register("n").assign(number);
                        tx.<String>register("filler").assign("x".repeat(bytes));
                    }));
            processes.started().forEach(each -> Stepped.awaitSnapshots(each.spaces()));
        }
    }

    private void writeUntilASnapshot(Space target) {
        long before = store.read(NAME, 0).head().position();
        while (snapshotPosition() <= before) {
            write(target, 1, 1_000);
        }
    }

    private long snapshotPosition() {
        Store.Snapshot snapshot = store.read(NAME, 0).snapshot();
        return snapshot == null ? 0 : snapshot.position();
    }

    private static long valueOf(PastSpace past) {
        return past.<Long>register("n").value().orElse(0L);
    }

    private static Instant timeOf(long revision) {
        return Instant.ofEpochSecond(1_000 + revision);
    }

    private List<Long> allNumbers(int pageSize) {
        List<Long> numbers = new ArrayList<>();
        for (List<Revision> page = history.revisions(pageSize);
                !page.isEmpty();
                page = history.revisionsBefore(numbers.get(numbers.size() - 1), pageSize)) {
            page.forEach(revision -> numbers.add(revision.number()));
        }
        return numbers;
    }

    private static List<Long> countdown(long from, long to) {
        return Stream.iterate(from, number -> number >= to, number -> number - 1)
                .toList();
    }

    private List<Store.Mark> marks() {
        return store.marks(NAME, "history/", "", 10_000);
    }

    @Test
    void revisions_sayWhoChangedWhatAndWhen_withoutLoadingTheSpace() {
        write(space, 1, 1);
        Space atOther = processes.start(SpacesBuilder::keepHistory).space(NAME);
        seconds.addAndGet(5);
        stored(atOther, () -> atOther.text("title").append("Plan"));
        Running reader = processes.start(SpacesBuilder::keepHistory);

        assertEquals(
                List.of(
                        new Revision(2, timeOf(6), "process-1", List.of("title")),
                        new Revision(1, timeOf(1), "process-0", List.of("filler", "n"))),
                reader.space(NAME).history().revisions(10));
        assertEquals(0, reader.spaces().stats().loads());
    }

    @Test
    @Tag("long")
    void everyRevision_isListedAndCanBeRead_acrossSnapshotsChaptersAndStates() {
        int revisions = Scale.isFull() ? 300 : 60;
        write(space, revisions, 1_800_000 / revisions);
        writeUntilASnapshot(space);
        long last = history.latest().revision();

        assertEquals(countdown(last, 1), allNumbers(37));
        for (long number = 0; number <= last; number += Scale.isFull() ? 23 : 11) {
            assertEquals(number, valueOf(history.at(number)));
            assertEquals(number, history.at(timeOf(number).plusMillis(999)).revision());
        }
        assertEquals(last, history.at(Instant.MAX).revision());
        assertEquals(0, history.at(Instant.MIN).revision());
        assertThrows(NoSuchElementException.class, () -> history.at(last + 1));
        assertThrows(NoSuchElementException.class, () -> history.at(-1));
        assertTrue(marks().stream().anyMatch(mark -> mark.name().contains("state")));
        assertTrue(marks().size() < 25, marks().size() + " marks");
    }

    @Test
    void pastSpace_isReadOnly_andGivesDifferencesInBothDirections() {
        space.<String>set("tags").add("old");
        space.text("text").append("Hello");
        PastSpace before = history.latest();
        space.<String>set("tags").remove("old");
        space.text("text").append(" world");
        PastSpace after = history.latest();

        assertEquals(List.of("tags", "text"), before.names("", "", 10));
        assertEquals(
                List.of(
                        new SetChange<>(Set.of(), Set.of("old")),
                        new TextChange(List.of(new TextChange.Splice(5, 0, " world")))),
                before.changesUntil(after).stream().map(ObjectChange::change).toList());
        assertEquals(
                List.of(
                        new SetChange<>(Set.of("old"), Set.of()),
                        new TextChange(List.of(new TextChange.Splice(5, 6, "")))),
                after.changesUntil(before).stream().map(ObjectChange::change).toList());
        assertThrows(
                UnsupportedOperationException.class,
                () -> before.<String>set("tags").add("new"));
        assertThrows(
                UnsupportedOperationException.class,
                () -> before.update("tags", tx -> tx.counter("c").increment()));
        assertThrows(
                UnsupportedOperationException.class, () -> before.text("text").onChange(change -> {}));
        assertThrows(
                IllegalArgumentException.class,
                () -> first.space("other").history().restore(before));
    }

    @Test
    void restore_isANewRevision_thatMergesWithAConcurrentEdit_andCanBeUndone() {
        space.text("text").append("one two three");
        history.label("v1");
        stored(space, () -> space.text("text").delete(0, 4));
        history.label("v2");
        Running other = processes.start(SpacesBuilder::keepHistory);
        other.space(NAME).refresh();

        other.space(NAME).update(tx -> {
            tx.text("text").append("!");
            CompletableFuture.runAsync(() -> history.restore(history.at("v1"))).join();
        });
        stored(other.space(NAME), () -> {});

        assertEquals("one two three!", history.latest().text("text").toString());
        assertEquals(4, history.revisions(10).size());
        history.restore(history.at("v2"));
        assertEquals("two three", space.text("text").toString());
    }

    @Test
    void restore_bringsBackAnObjectThatASnapshotHasDropped() {
        space.<String>set("tags").add("kept");
        history.label("v1");
        space.<String>set("tags").remove("kept");
        writeUntilASnapshot(space);
        Space atOther = processes.start(SpacesBuilder::keepHistory).space(NAME);

        atOther.history().restore(history.at("v1"), "tags"::equals);

        space.refresh();
        assertEquals(Set.of("kept"), space.<String>set("tags").elements());
        assertTrue(space.register("n").value().isPresent());
    }

    @Test
    void labels_nameOneVersion_untilTheyAreRemoved() {
        history.label("empty");
        write(space, 3, 1);
        history.label("two", 2);
        history.label("now");
        history.label("now");

        assertEquals(Map.of("empty", 0L, "two", 2L, "now", 3L), history.labels());
        assertEquals(2, valueOf(history.at("two")));
        assertThrows(IllegalArgumentException.class, () -> history.label("two"));
        assertThrows(IllegalArgumentException.class, () -> history.label("line\nbreak"));
        assertThrows(NoSuchElementException.class, () -> history.label("future", 4));
        history.removeLabel("two");
        assertThrows(NoSuchElementException.class, () -> history.at("two"));
    }

    @Test
    void thinning_dropsOldRevisions_andKeepsNamedOnes() {
        write(space, 60, 1_000);
        history.label("early", 7);

        history.thin(timeOf(40));

        assertEquals(countdown(60, 40), allNumbers(8));
        assertEquals(7, valueOf(history.at("early")));
        assertEquals(39, valueOf(history.at(timeOf(39))));
        assertEquals(45, valueOf(history.at(45)));
        assertThrows(NoSuchElementException.class, () -> history.at(20));
        assertThrows(NoSuchElementException.class, () -> history.at(timeOf(20)));
        history.removeLabel("early");
        history.thin(Instant.MAX);
        assertEquals(2, marks().size());
        assertEquals(60, valueOf(history.latest()));
    }

    @Test
    void maximumAge_thinsByItself_alsoIfAJobAsksForMore() {
        Running brief = processes.start(builder -> builder.keepHistory(Duration.ofSeconds(20)));
        processes.start(SpacesBuilder::keepHistory);
        assertKeepsTwentySeconds(brief.space(NAME));
    }

    private void assertKeepsTwentySeconds(Space writer) {
        write(writer, 100, 1_000);
        writeUntilASnapshot(writer);
        writeUntilASnapshot(writer); // it follows the thinning after the previous one

        long last = seconds.get() - 1_000;
        assertThrows(NoSuchElementException.class, () -> history.at(30));
        assertEquals(last - 20, valueOf(history.at(last - 20)));
    }

    @Test
    void processWithoutTheSetting_keepsAndReadsTheHistory_alsoIfItWasStartedFirst() {
        Space atJob = processes.start(SpacesBuilder::stopHistory).space(NAME);
        processes.start(SpacesBuilder::keepHistory);
        writeUntilASnapshot(atJob);
        writeUntilASnapshot(processes.start().space(NAME));

        assertEquals(countdown(seconds.get() - 1_000, 1), allNumbers(20));
        assertEquals(2, valueOf(processes.start().space(NAME).history().at(2)));
    }

    @Test
    void processWithoutTheSetting_thinsByTheAgeOfTheStore() {
        processes.start(builder -> builder.keepHistory(Duration.ofSeconds(20)));
        assertKeepsTwentySeconds(processes.start().space(NAME));
    }

    @Test
    void stoppedHistory_keepsNoMore_andTheEarlierOneCanBeReadAndErased() {
        Space plain = processes.start().space(NAME);
        writeUntilASnapshot(plain);
        processes.start(SpacesBuilder::stopHistory);
        writeUntilASnapshot(plain);

        assertEquals(2, valueOf(plain.history().at(2)));
        assertThrows(NoSuchElementException.class, () -> plain.history().at(snapshotPosition() - 1));
        plain.history().erase();
        assertEquals(List.of(), marks());
        assertThrows(IllegalStateException.class, () -> plain.history().revisions(1));
    }

    @Test
    void withoutAHistory_nothingIsKept_andTurningItOnLaterWorks() {
        Space plain = processes.start(SpacesBuilder::stopHistory).space(NAME);
        writeUntilASnapshot(plain);
        write(plain, 2, 1);
        assertEquals(List.of(), marks());
        assertThrows(IllegalStateException.class, () -> plain.history().revisions(1));

        history.label("named");
        long named = history.labels().get("named");
        write(plain, 2, 1);
        writeUntilASnapshot(plain);
        writeUntilASnapshot(plain); // a gap
        write(space, 2, 1);

        long last = seconds.get() - 1_000;
        assertEquals(named, valueOf(history.at("named")));
        assertEquals(last, valueOf(history.at(timeOf(last))));
        assertThrows(NoSuchElementException.class, () -> history.at(1));
        assertThrows(NoSuchElementException.class, () -> history.at(timeOf(named + 1)));
    }

    @Test
    void deletedSpace_hasNoHistory() {
        write(space, 2, 1);
        history.label("v1");
        space.delete();
        write(space, 1, 1);

        assertEquals(List.of(1L), allNumbers(5));
        assertEquals(Map.of(), history.labels());
    }

    private static void writeAndRemoveSecrets(Space target) {
        stored(target, () -> {
            target.<String>set("set").add("secret element");
            target.<String>removeWinsSet("removeWins").add("secret element");
            target.<String>lastWriterWinsSet("lastWins").add("secret element");
            target.<String, String>map("map").put("secret key", "secret value");
            target.<String, String>map("map").put("key", "visible value");
            target.<String>register("register").assign("secret value");
            target.<String>list("list").add("secret element");
            target.<String>movableList("items").add("secret item");
            target.text("text").append("a secret word");
            target.richText("rich").append("see this");
            target.richText("rich").markExactly(4, 8, "link", "secret address");
            target.<String>set("secret name").add("x");
            target.object("maps", ObservedRemoveMap.of(LastWriterWinsMap.<String, String>type()))
                    .update(maps -> maps.update("outer", map -> map.put("secret key", "x")));
            target.object("doc", Document.type())
                    .update(doc -> doc.at("a", "secret field").assign("secret value"));
        });
        stored(target, () -> {
            target.<String>set("set").remove("secret element");
            target.<String>removeWinsSet("removeWins").remove("secret element");
            target.<String>lastWriterWinsSet("lastWins").remove("secret element");
            target.<String, String>map("map").remove("secret key");
            target.<String>register("register").assign("public");
            target.<String>list("list").remove(0);
            target.<String>movableList("items").remove(0);
            target.text("text").delete(2, 9);
            target.richText("rich").delete(3, 8);
            target.<String>set("secret name").remove("x");
            target.object("maps", ObservedRemoveMap.of(LastWriterWinsMap.<String, String>type()))
                    .update(maps -> maps.update("outer", map -> map.remove("secret key")));
            target.object("doc", Document.type())
                    .update(doc -> doc.at("a", "secret field").remove());
        });
    }

    /* all rows of the space, also inflated from every offset at which a zlib stream begins */
    private String allRows() {
        Store.Log log = store.read(NAME, 0);
        List<byte[]> rows = new ArrayList<>();
        Optional.ofNullable(log.snapshot()).ifPresent(snapshot -> rows.add(snapshot.data()));
        log.entries().forEach(entry -> rows.add(entry.data()));
        marks().forEach(mark -> rows.add(mark.value()));
        StringBuilder all = new StringBuilder();
        for (int index = 0; index < rows.size(); index++) {
            byte[] row = rows.get(index);
            all.append(new String(row, StandardCharsets.ISO_8859_1));
            for (int offset = 0; offset < row.length; offset++) {
                if (row[offset] == 0x78) {
                    inflated(row, offset).ifPresent(rows::add);
                }
            }
        }
        return all.toString();
    }

    private void assertNoSecret() {
        String rows = allRows();
        int at = rows.indexOf("secret");
        assertTrue(at < 0, () -> rows.substring(at, Math.min(rows.length(), at + 20)));
    }

    private static Optional<byte[]> inflated(byte[] row, int offset) {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(row, offset, row.length - offset))) {
            return Optional.of(in.readAllBytes());
        } catch (IOException noStream) {
            return Optional.empty();
        }
    }

    @Test
    void erase_leavesRemovedContentInNoRow_andHistoryGoesOn() {
        writeAndRemoveSecrets(space);
        history.label("secret label");
        writeUntilASnapshot(space);
        history.thin(timeOf(3));
        writeAndRemoveSecrets(space);
        assertTrue(allRows().contains("secret address"));

        history.erase();

        assertNoSecret();
        assertTrue(allRows().contains("visible value"));
        assertEquals(List.of(), history.revisions(10));
        assertEquals(Map.of(), history.labels());
        long erased = history.latest().revision();
        write(space, 2, 1);
        assertEquals(countdown(erased + 2, erased + 1), allNumbers(5));
        assertEquals(
                Optional.of("visible value"),
                history.at(erased + 1).<String, String>map("map").get("key"));
    }

    @Test
    void erase_alsoWorksWithoutAHistory_andWithCompression() {
        Space plain = processes
                .start(builder -> builder.stopHistory().codec(Codec.standard().compressed()))
                .space(NAME);
        plain.history().erase();
        writeAndRemoveSecrets(plain);
        history.label("v1");

        plain.history().erase();

        assertNoSecret();
        assertTrue(allRows().contains("visible value"));
        assertEquals(List.of(), marks());
    }

    @Test
    void processThatReadTheLogBeforeAnErasure_cannotArchiveIt() {
        writeAndRemoveSecrets(space);
        Timeline slow = new Timeline(store, NAME);
        history.erase();

        assertThrows(Timeline.Outdated.class, slow::save);
        assertNoSecret();
    }

    @Test
    @Tag("long")
    void severalProcesses_archiveNameAndThinAtOnce() {
        List<Space> writers =
                List.of(space, processes.start(SpacesBuilder::keepHistory).space(NAME));
        int rounds = Scale.of(100);
        CompletableFuture<?>[] work = writers.stream()
                .map(writer -> CompletableFuture.runAsync(
                        () -> {
                            for (int round = 0; round < rounds; round++) {
                                seconds.incrementAndGet();
                                stored(
                                        writer,
                                        () -> writer.update(tx -> {
                                            tx.counter("count").increment();
                                            tx.<String>register("filler").assign("x".repeat(3_000));
                                        }));
                                writer.history().label(writers.indexOf(writer) + "/" + round);
                                writer.history().thin(Instant.ofEpochSecond(seconds.get() - 10));
                            }
                        },
                        task -> new Thread(task).start()))
                .toArray(CompletableFuture<?>[]::new);
        Processes.done(CompletableFuture.allOf(work));

        assertEquals(2 * rounds, history.labels().size());
        history.labels()
                .forEach((label, number) ->
                        assertEquals(number, history.at(label).counter("count").value()));
    }

    @Test
    void damagedHistory_isReported_andTheSpaceStaysReadable() {
        write(space, 2, 1);
        history.label("v1");
        Store.Mark chapter = marks().get(0);
        store.mark(NAME, 0, chapter.name(), chapter.value(), Map.of(chapter.name(), new byte[] {1, 2, 3}));

        assertThrows(CorruptDataException.class, () -> history.at("v1"));
        assertEquals(Optional.of(2L), space.<Long>register("n").value());
        history.erase();
        assertEquals(2, valueOf(history.latest()));
    }
}
