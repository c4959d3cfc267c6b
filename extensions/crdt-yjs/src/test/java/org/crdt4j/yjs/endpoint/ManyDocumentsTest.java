// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteOutput;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Documents that are small in the store and large in the heap, when several are needed together. */
@Tag("slow")
@Timeout(600)
final class ManyDocumentsTest {

    private static final int MAPS = 5_000;

    /** Returns an update with an array of empty shared maps. A snapshot stores these as one run of a few bytes. */
    private static byte[] maps() {
        int type = 7;
        int hasLeft = 0x80;
        ByteOutput out = new ByteOutput().number(1).number(MAPS).number(1).number(0);
        out.octet(type).number(1).string("maps").number(1);
        for (int clock = 1; clock < MAPS; clock++) {
            out.octet(hasLeft | type).number(1).number(clock - 1).number(1);
        }
        return out.number(0).toBytes();
    }

    private static YEditors.Builder open(YEditors.Builder builder) {
        return builder.access(request -> YGrant.write(request.token()));
    }

    @Test
    void documentThatDoesNotFit_isNotKept_andOthersGoOn() {
        MemoryStore store = new MemoryStore();
        try (Spaces spaces = Spaces.builder("before").store(store).open();
                YEditors editors = open(YEditors.builder(spaces)).build()) {
            editors.document("first").apply(maps());
            editors.document("second").apply(maps());
            until(() -> spaces.stats().snapshots() >= 2);
        }
        assertTrue(store.read("doc/first", 0).snapshot().data().length < 1_000);

        long memory = 250L * MAPS;
        try (Spaces spaces = Spaces.builder("after")
                        .store(store)
                        .memory(memory)
                        .patience(Duration.ofMillis(200))
                        .open();
                YEditors editors = open(YEditors.builder(spaces)).build()) {
            Subscription first = editors.document("first").onChange(change -> {});
            long taken = spaces.stats().memory();
            assertTrue(taken > memory / 2 && taken < memory, taken + " bytes");

            assertThrows(IllegalStateException.class, () -> mapsIn(editors, "second"));
            assertTrue(spaces.stats().memory() < memory);
            assertEquals(0, mapsIn(editors, "small"));

            first.close();
            until(() -> isLoadable(editors, "second"));
        }
    }

    private static int mapsIn(YEditors editors, String name) {
        return editors.document(name).read(document -> document.array("maps").size());
    }

    /* Upkeep may be using the other document for longer than the short patience. */
    private static boolean isLoadable(YEditors editors, String name) {
        try {
            return mapsIn(editors, name) == MAPS;
        } catch (IllegalStateException full) {
            return false;
        }
    }

    @Test
    void largeCopy_waitsForOthers_butASmallOneDoesNot() {
        YLimits limits = YLimits.defaults().withHeapBytes(2 << 20);
        try (Replica replica = Replica.builder("dublin").open();
                YEditors editors =
                        open(YEditors.builder(replica)).limits(limits).build()) {
            editors.document("large").apply(maps());
            editors.document("small").apply(updateWith("small"));
            CompletableFuture<Optional<String>> second = new CompletableFuture<>();
            Thread waiting = new Thread(() -> second.complete(
                    editors.readStored("large", copy -> copy.text("notes").value())));

            Optional<String> read = editors.readStored("large", first -> {
                waiting.start();
                until(() -> second.isDone() || waitsForItsShare(waiting));
                assertFalse(second.isDone());
                editors.document("large").apply(updateWith("later"));
                return editors.readStored("small", copy -> copy.text("notes").value())
                        .orElseThrow();
            });

            assertEquals(Optional.of("small"), read);
            done(second.thenAccept(text -> assertEquals(Optional.of("later"), text)));
            assertEquals(Optional.empty(), editors.readStored("none", YDocument::encode));
        }
    }

    private static byte[] updateWith(String text) {
        YDocument document = new YDocument();
        document.text("notes").insert(0, text);
        return document.encode();
    }

    private static boolean waitsForItsShare(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("acquireUninterruptibly"));
    }
}
