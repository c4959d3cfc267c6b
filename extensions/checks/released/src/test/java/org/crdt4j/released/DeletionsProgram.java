// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.LocalCopies.written;

import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Writes the replica and the SQLite database of each {@code VERSION-deletions.zip} into a directory, for the {@link Recorder}. It also writes to
 * the empty PostgreSQL schema of a URL, whose dump is {@code tables.sql} since 1.4.0. All have the records of deleted documents. The constants
 * describe recorded data, so never change them.
 */
final class DeletionsProgram {
    static final YDocument ANN = written(1, "by Ann");
    static final YDocument BOB = written(4_000_000_000L, "by Bob");
    static final YDocument CYD = written(3, "by Cyd");

    private DeletionsProgram() {}

    static Replica openReplica(Path directory) {
        return Replica.builder("server")
                .type(ReplicatedYDocument.type())
                .storage(DurableStorage.open(directory.resolve("replica")))
                .open();
    }

    static Spaces openSpaces(Path directory) {
        return Spaces.builder("server")
                .store(JdbcStore.file(directory.resolve("server.db")))
                .open();
    }

    static Spaces openPostgres(String url) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url);
        return Spaces.builder("server")
                .store(JdbcStore.of(source).createSchema())
                .open();
    }

    public static void main(String[] arguments) {
        Path directory = Path.of(arguments[0]);
        try (Spaces sqlite = openSpaces(directory);
                Spaces postgres = openPostgres(arguments[1])) {
            deleteIn(sqlite);
            deleteIn(postgres);
        }
        // One record is in the snapshot, and the other in the journal.
        Replica replica = openReplica(directory);
        YServer server = YServer.builder(replica).start();
        deleteOnce(server, (name, change) -> change.run());
        replica.checkpoint();
        deleteTwiceAndUseAgain(server, (name, change) -> change.run());
        Runtime.getRuntime().halt(0);
    }

    private static void deleteIn(Spaces spaces) {
        try (YServer server = YServer.builder(spaces).start()) {
            BiConsumer<String, Runnable> store = (name, change) ->
                    Waiting.forResult(spaces.space("doc/" + name).confirm(change));
            deleteOnce(server, store);
            deleteTwiceAndUseAgain(server, store);
            store.accept("space", () -> server.document("space").apply(ANN.encode()));
            spaces.space("doc/space").delete();
        }
    }

    private static void deleteOnce(YServer server, BiConsumer<String, Runnable> store) {
        store.accept("deleted", () -> server.document("deleted").apply(ANN.encode()));
        store.accept("deleted", () -> server.document("deleted").apply(BOB.encode()));
        store.accept("deleted", () -> server.document("deleted").delete());
    }

    private static void deleteTwiceAndUseAgain(YServer server, BiConsumer<String, Runnable> store) {
        for (YDocument copy : new YDocument[] {ANN, BOB}) {
            store.accept("reused", () -> server.document("reused").apply(copy.encode()));
            store.accept("reused", () -> server.document("reused").delete());
        }
        store.accept("reused", () -> server.document("reused").apply(CYD.encode()));
    }
}
