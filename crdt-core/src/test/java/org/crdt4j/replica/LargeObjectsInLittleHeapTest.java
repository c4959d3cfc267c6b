// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.internal.CallSize;
import org.crdt4j.testing.Jvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An object that has grown beyond the limit of one call can still be edited and emptied, in a JVM with 128 MB of heap. */
@Tag("slow")
final class LargeObjectsInLittleHeapTest {

    private static final int KEY_LENGTH = 10_000;
    private static final int TOO_MUCH = (int) (CallSize.LIMIT + CallSize.LIMIT / 16);

    record Page(@MergeAs(Kind.TEXT) String body) {}

    @Test
    void onlyWhatACallAdds_counts() throws Exception {
        Process child = Jvm.of(LargeObjectsInLittleHeapTest.class)
                .options("-Xmx128m")
                .process()
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, child.waitFor(), output);
        } finally {
            child.destroyForcibly();
        }
    }

    public static void main(String[] arguments) {
        run(LargeObjectsInLittleHeapTest::editsAText);
        run(LargeObjectsInLittleHeapTest::editsARecord);
        run(LargeObjectsInLittleHeapTest::removesFromASet);
        run(LargeObjectsInLittleHeapTest::clearsAMap);
        run(replica -> clearsASet(replica, objects -> objects.set("x")));
        run(replica -> clearsASet(replica, objects -> objects.removeWinsSet("x")));
        run(replica -> clearsASet(replica, objects -> objects.lastWriterWinsSet("x")));
        run(replica -> clearsASet(replica, objects -> objects.twoPhaseSet("x")));
    }

    private static void run(Consumer<Replica> story) {
        try (Replica replica = Replica.builder("large").open()) {
            story.accept(replica);
        }
    }

    private static List<String> keys(String prefix) {
        return IntStream.range(0, TOO_MUCH / KEY_LENGTH)
                .mapToObj(index -> prefix + index + "x".repeat(KEY_LENGTH))
                .toList();
    }

    private static void editsAText(Replica replica) {
        ReplicatedText text = replica.text("x");
        text.append("x".repeat(TOO_MUCH / 2));
        text.append("x".repeat(TOO_MUCH / 2));
        String before = text.toString();

        text.edit(before, before + "!");

        assertEquals(before.length() + 1, text.length());
    }

    private static void editsARecord(Replica replica) {
        ReplicatedDocument page = replica.document("x");
        page.write(new Page("x".repeat(TOO_MUCH / 2)));
        page.update(root -> root.at("body").updateText(text -> text.append("x".repeat(TOO_MUCH / 2))));

        replica.record("x", Page.class).update(stored -> new Page(stored.body() + "!"));

        assertEquals(TOO_MUCH / 2 * 2 + 1, page.read(Page.class).body().length());
    }

    private static void removesFromASet(Replica replica) {
        List<String> keys = keys("old");
        keys.forEach(replica.set("x")::add);

        replica.set("x").removeAll(keys);

        assertEquals(0, replica.set("x").size());
    }

    private static void clearsAMap(Replica replica) {
        keys("old").forEach(key -> replica.map("x").put(key, 1));
        List<String> added = keys("new");
        assertThrows(
                LimitExceededException.class,
                () -> replica.update(tx -> {
                    tx.map("x").clear();
                    added.forEach(key -> tx.map("x").put(key, 2));
                }));

        replica.update(tx -> {
            tx.map("x").clear();
            tx.map("x").put(added.getFirst(), 2);
        });

        assertEquals(1, replica.map("x").size());
    }

    private static void clearsASet(Replica replica, Function<ReplicaObjects, ReplicatedSet<String>> set) {
        keys("old").forEach(set.apply(replica)::add);

        replica.update(tx -> {
            set.apply(tx).clear();
            set.apply(tx).add("new");
        });

        assertEquals(1, set.apply(replica).size());
    }
}
