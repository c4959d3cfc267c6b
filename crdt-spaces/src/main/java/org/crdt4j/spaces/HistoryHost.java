// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.history.Archive;
import org.crdt4j.spaces.store.Store;

/** Gives the history what it needs of the open spaces. Thread-safe. */
final class HistoryHost implements Archive.Host {

    private final Engine engine;

    HistoryHost(Engine engine) {
        this.engine = engine;
    }

    @Override
    public Store store() {
        return engine.openStore();
    }

    @Override
    public Replica replicaOf(String space, Store.Log log) {
        Replica copy = engine.settings.replica(space).open();
        Snapshots.fill(copy, space, new Reading(log, space, 0));
        return copy;
    }

    @Override
    public byte[] stateOf(String space, Store.Log log) {
        return Entries.pack(engine.snapshots.stateOf(space, new Reading(log, space, 0)));
    }

    @Override
    public List<byte[]> messagesIn(byte[] data) {
        return Entries.unpack(data);
    }

    @Override
    public void awaitStored(String space) {
        Caller.checkOutside("the history");
        engine.await(new Space(engine, space).confirm(() -> {}));
    }

    @Override
    public void change(String space, Consumer<Replica> change) {
        Space live = new Space(engine, space);
        live.refresh();
        engine.await(live.confirm(() -> Caller.use(engine, space, resident -> {
            change.accept(resident.replica);
            return true;
        })));
    }
}
