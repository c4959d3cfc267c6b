// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Store;

/** Runs on the classes of a release, or on today's. */
public final class SignallerProgram implements AnySignaller {
    private static final String ROOM = "room";

    private final List<String> heard = new CopyOnWriteArrayList<>();
    private Store store;
    private Spaces spaces;

    @Override
    public void open(String database) {
        store = SpacesProgram.store(database);
        spaces = Spaces.builder("server").store(store).open();
        CompletableFuture<Void> listening = new CompletableFuture<>();
        store.listen(new Store.Listener() {
            @Override
            public void changed(String space, long tag, long writer) {
                heard.add(space);
            }

            @Override
            public void signalled(String space, byte[] data) {
                if (space.equals(ROOM)) {
                    heard.add(new String(data, StandardCharsets.UTF_8));
                }
            }

            @Override
            public void listening() {
                listening.complete(null);
            }
        });
        Waiting.forResult(listening);
    }

    @Override
    public void signal(String text) {
        store.signal(ROOM, text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void change(String name) {
        Space space = spaces.space(name);
        Waiting.forResult(space.confirm(() -> space.counter("changes").increment()));
    }

    @Override
    public List<String> heard() {
        return List.copyOf(heard);
    }

    @Override
    public void close() {
        spaces.close();
    }
}
