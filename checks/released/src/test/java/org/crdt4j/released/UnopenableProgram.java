// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiFunction;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.net.storage.Durability;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;

/** Leaves the directories that releases up to 0.6.0 could not open again. It returns the identity of the replica. */
public final class UnopenableProgram implements BiFunction<String, Path, String> {

    static final int PAGES = 3_000;

    /** Opens a replica. For "pieces", a message is so short that the pages do not fit into one. */
    static Replica open(String story, Path directory) {
        Limits limits = story.startsWith("pieces") ? Limits.defaults().withMaxMessageBytes(100_000) : Limits.defaults();
        return Replica.builder("eu")
                .codec(Codec.standard().with(limits))
                .storage(DurableStorage.open(directory, Durability.PROCESS_CRASH))
                .open();
    }

    @Override
    public String apply(String story, Path directory) {
        try (Replica replica = open(story, directory)) {
            replica.list("steps").add("before");
            replica.text("text").append("before");
            for (int page = 0; page < PAGES; page++) {
                replica.map("pages").put(page, "x".repeat(story.equals("swollen") ? 400 : 40));
            }
            if (story.equals("gap")) {
                fail(() -> replica.list("steps").update(steps -> {
                    steps.add("failed");
                    raise();
                }));
                fail(() -> replica.text("text").update(text -> {
                    text.append(" failed");
                    raise();
                }));
            } else if (story.equals("pieces, idle")) {
                replica.checkpoint();
            } else {
                writeUntilASnapshotEnds(replica, directory, story.equals("swollen") ? 50_000 : 500);
            }
            replica.list("steps").add("after");
            replica.text("text").append(" after");
            return replica.id().toString();
        }
    }

    private static void writeUntilASnapshotEnds(Replica replica, Path directory, int bytes) {
        replica.checkpoint();
        File last = directory.toFile().listFiles((in, name) -> name.startsWith("snapshot-0"))[0];
        while (last.exists()) {
            replica.map("pages").put(0, "x".repeat(bytes));
        }
    }

    private static void fail(Runnable update) {
        assertThrows(IOException.class, update::run);
    }

    @SuppressWarnings("unchecked")
    private static <X extends Throwable> void raise() throws X {
        throw (X) new IOException("on purpose");
    }
}
