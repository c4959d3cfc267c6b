// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.replica.inspect.HeapSize;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Measures the tables of docs/guide/forgetting.md, and compares them with the page. */
@Tag("long")
final class TombstoneSizesTest {

    private static final int REMOVALS = 2_048;
    private static final long SEED = 1;
    private static final int LENGTH = 50_000;
    private static final Duration LEASE = Duration.ofMinutes(2);
    private static final Duration SOON = Duration.ofMinutes(5);
    private static final Duration LATER = Duration.ofHours(2);

    /** The bytes for one removal. */
    private record Size(int export, int heap) {}

    /** The beginning of a row of the page, and how to make the data that stays and one removal of its kind. */
    private record Row(String start, Consumer<Replica> prepare, BiConsumer<Replica, String> remove) {}

    private final Random random = new Random();
    private Duration elapsed = Duration.ZERO;

    @TempDir
    private Path directory;

    private static Row row(String start, BiConsumer<Replica, String> remove) {
        return new Row(start, replica -> {}, remove);
    }

    private List<Row> collections() {
        return List.of(
                new Row("`set`", at -> at.set("o").add("live"), (at, key) -> {
                    at.set("o").add(key);
                    at.set("o").remove(key);
                }),
                new Row("`map`", at -> at.map("o").put("live", 1), (at, key) -> {
                    at.map("o").put(key, 1);
                    at.map("o").remove(key);
                }),
                new Row("`counterMap`", at -> at.counterMap("o").increment("live"), (at, key) -> {
                    at.counterMap("o").increment(key);
                    at.counterMap("o").remove(key);
                }),
                row("`removeWinsSet`", (at, key) -> at.removeWinsSet("o").remove(key)),
                new Row("`text`", at -> at.text("o").append("x".repeat(LENGTH)), (at, key) -> {
                    int place = random.nextInt(LENGTH / 2);
                    at.text("o").delete(place, place + 1);
                }),
                new Row(
                        "`list`",
                        at -> at.list("o").addAll(Collections.nCopies(LENGTH, true)),
                        (at, key) -> at.list("o").remove(random.nextInt(LENGTH / 2))),
                new Row("marks", at -> at.richText("o").append("x".repeat(LENGTH)), (at, key) -> {
                    int place = random.nextInt(LENGTH - 5);
                    at.richText("o").mark(place, place + 5, "bold", true);
                    at.richText("o").unmark(place, place + 5, "bold");
                }));
    }

    private static List<Row> objects() {
        var trees = MovableTree.<String, Integer>type();
        return List.of(
                row("a deleted `counter`", (at, name) -> {
                    at.counter(name).increment();
                    at.counter(name).delete();
                }),
                new Row(
                        "a tree",
                        at -> Stream.of("folder", "file")
                                .forEach(node -> at.operations("o", trees).update(tree -> tree.addTop(node, 0))),
                        (at, key) -> at.operations("o", trees).update(tree -> tree.move("file", "folder"))),
                row("a deleted operation-based object", (at, name) -> {
                    at.operations(name, OpPnCounter.type()).update(counter -> counter.increment(1));
                    at.operations(name, OpPnCounter.type()).delete();
                }),
                row("an object with", TombstoneSizesTest::countWithATimeToLive));
    }

    private static ReplicaBuilder forgetting(ReplicaBuilder builder) {
        return builder.forgetAfter(Duration.ofMinutes(10));
    }

    private static void countWithATimeToLive(Replica replica, String key) {
        replica.counter(key.replace("key/", "ttl/")).increment();
    }

    @TestFactory
    Stream<DynamicTest> lastingTombstones_haveTheSizesOfThePage() {
        return Stream.concat(collections().stream(), objects().stream())
                .map(row -> DynamicTest.dynamicTest(row.start(), () -> {
                    List<String> cells = cellsOf(row.start());
                    String droppedBy = cells.get(4);
                    boolean isCompacted = droppedBy.startsWith("compaction");
                    assertSize(cells.subList(2, 4), steadily(row, builder -> builder.autoCompaction(!isCompacted)));
                    Size left = steadily(row, isCompacted ? builder -> builder : TombstoneSizesTest::forgetting);
                    boolean isDropped = isCompacted || droppedBy.equals("`forgetAfter`") || droppedBy.isEmpty();
                    /* An index of changes, whose size is bounded, still grows by about 40 bytes at these numbers. */
                    assertEquals(isDropped, left.export() < 1 && left.heap() < 50, row.start() + " leaves " + left);
                }));
    }

    @Test
    void deletedTextToWhichNothingIsAttached_isForgotten() throws IOException {
        Row row = new Row("text", at -> at.text("o").append("kept"), (at, key) -> {
            int place = random.nextInt(5);
            at.text("o").insert(place, key);
            at.text("o").delete(place, place + key.length());
        });
        assertTrue(steadily(row, builder -> builder).heap() > 30);
        assertEquals(0, steadily(row, TombstoneSizesTest::forgetting).heap(), 15.0);
    }

    @Test
    void objectsThatHaveJustGone_haveTheSizesOfThePage() throws IOException {
        Row deleted = objects().get(0);
        Row expired = row("expired", TombstoneSizesTest::countWithATimeToLive);
        Duration forgotten = Duration.ofMinutes(40);
        assertSize(cellsOf("a counter that was just deleted").subList(1, 3), atOnce(deleted, builder -> builder, SOON));
        assertSize(cellsOf("a counter that has just expired").subList(1, 3), atOnce(expired, builder -> builder, SOON));
        assertSize(
                cellsOf("that expired counter").subList(1, 3),
                atOnce(expired, TombstoneSizesTest::forgetting, forgotten));
    }

    private static List<String> cellsOf(String start) throws IOException {
        String line = Files.readAllLines(Path.of("..", "docs", "guide", "forgetting.md")).stream()
                .filter(each -> each.startsWith("| " + start))
                .findFirst()
                .orElseThrow();
        return Stream.of(line.substring(1).split("\\|", -1)).map(String::strip).toList();
    }

    private static void assertSize(List<String> cells, Size measured) {
        int export = Integer.parseInt(cells.get(0));
        int heap = Integer.parseInt(cells.get(1).replace(",", ""));
        String message = "seed " + SEED + ": " + measured;
        assertEquals(export, measured.export(), 1 + export / 5.0, message);
        assertEquals(heap, measured.heap(), 10 + heap / 5.0, message);
    }

    private Size steadily(Row row, UnaryOperator<ReplicaBuilder> settings) throws IOException {
        return growth(total(row, REMOVALS, 64, settings, LATER), total(row, 2 * REMOVALS, 64, settings, LATER));
    }

    private Size atOnce(Row row, UnaryOperator<ReplicaBuilder> settings, Duration wait) throws IOException {
        int all = Integer.MAX_VALUE;
        return growth(total(row, REMOVALS, all, settings, wait), total(row, 2 * REMOVALS, all, settings, wait));
    }

    private static Size growth(Size fewer, Size more) {
        return new Size((more.export() - fewer.export()) / REMOVALS, (more.heap() - fewer.heap()) / REMOVALS);
    }

    private Size total(Row row, int removals, int inAMinute, UnaryOperator<ReplicaBuilder> settings, Duration wait)
            throws IOException {
        elapsed = Duration.ZERO;
        random.setSeed(SEED);
        try (Replica eu = open("eu", settings);
                Replica us = open("us", settings)) {
            row.prepare().accept(eu);
            for (int removal = 1; removal <= removals; removal++) {
                row.remove().accept(eu, "key/" + (100_000 + removal));
                if (removal % inAMinute == 0) {
                    passAMinute(eu, us);
                }
            }
            for (long minute = 0; minute < wait.toMinutes(); minute++) {
                eu.counter("visits").increment();
                passAMinute(eu, us);
            }
            Path file = directory.resolve("export");
            eu.exportTo(file);
            return new Size(Math.toIntExact(Files.size(file)), Math.toIntExact(HeapSize.of(eu.state())));
        }
    }

    private Replica open(String name, UnaryOperator<ReplicaBuilder> settings) {
        Replica replica = settings.apply(Replica.builder(name))
                .time(() -> Instant.parse("2026-03-02T09:00:00Z").plus(elapsed))
                .ticker(() -> elapsed.toNanos())
                .timeToLive("ttl/", LEASE)
                .recentEventBytes(0)
                .open();
        replica.compact();
        return replica;
    }

    private void passAMinute(Replica eu, Replica us) {
        eu.expire();
        deliver(us.digest(), eu, us);
        us.expire();
        deliver(eu.digest(), us, eu);
        elapsed = elapsed.plusMinutes(1);
    }

    private static void deliver(byte[] message, Replica to, Replica from) {
        to.receive(message).replies().forEachRemaining(reply -> deliver(reply, from, to));
    }
}
