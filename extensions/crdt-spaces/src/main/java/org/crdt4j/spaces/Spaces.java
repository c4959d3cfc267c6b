// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.loaded.Caller;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.DeviceSync;
import org.crdt4j.spaces.sync.SpaceList;

/**
 * Replicated objects in a database, grouped into spaces: one for each user, team or document. A space is loaded on use and unloaded when it is
 * idle. Any number of processes may change the same spaces at once.
 *
 * <pre>{@code
 * try (Spaces spaces = Spaces.builder("shop-1").store(JdbcStore.of(dataSource)).open()) {
 *     Space ann = spaces.space("user/ann");
 *     ann.<String>set("cart").add("milk");
 * }
 * }</pre>
 *
 * <p>Open one instance for the life of the process. Thread-safe.
 */
public final class Spaces implements AutoCloseable {

    final Engine engine;

    Spaces(Engine engine) {
        this.engine = engine;
    }

    /**
     * Returns a builder.
     *
     * @param name a name for this process, which is stored with its changes; it need not be unique
     */
    public static SpacesBuilder builder(String name) {
        return new SpacesBuilder(name);
    }

    /**
     * Returns a space, without loading it. One that was never written is empty.
     *
     * @param name 1 to 300 characters, at a client 1 to 200, without control characters
     */
    public Space space(String name) {
        Objects.requireNonNull(name, "name");
        return new Space(engine, engine.client == null ? Store.checkSpace(name) : Store.checkName(name));
    }

    /**
     * Returns a page of the names of the spaces with stored changes, sorted. Loads none of them.
     *
     * @param prefix the start of the names; empty for all
     * @param after the last name of the previous page; empty for the first
     * @param limit the size of a page; a shorter one is the last
     */
    public List<String> list(String prefix, String after, int limit) {
        Objects.requireNonNull(prefix, "prefix");
        Objects.requireNonNull(after, "after");
        return engine.spaces.openStore().list(prefix, after, checkLimit(limit));
    }

    /**
     * Returns which spaces any process has changed or deleted, to keep an index or a view. No commit is missed; several of one space may be
     * reported as one. No space is loaded, and those that are loaded here have the reported changes when this returns. The
     * exception is a space whose log this process cannot read; its {@link Space#refresh} throws.
     *
     * <p>A loaded space may show changes of this process that are not stored yet, so read it within {@link Space#confirm}. If such
     * changes are dropped, the space is reported again, unless the process is killed first.
     *
     * @param after 0 at first, then the position of the last change that you have handled; it stays valid after a restart
     * @param limit the size of a page; an empty one means that there is nothing new
     */
    public List<SpaceChange> changes(long after, int limit) {
        if (after < 0) {
            throw new IllegalArgumentException("a position is 0 or more, not " + after);
        }
        Caller.checkOutside("asking for changes");
        List<Store.Changed> page = engine.spaces.openStore().feed(after, checkLimit(limit));
        page.forEach(each -> engine.spaces.reader.reachUnlessDamaged(each.space(), each.head()));
        return page.stream()
                .map(each -> new SpaceChange(
                        each.position(), each.space(), each.head().position() == 0))
                .toList();
    }

    /** {@return the store, for a follower that reads its feed} */
    @InternalApi
    public Store store() {
        return engine.spaces.openStore();
    }

    static int checkLimit(int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("the limit must be 1 or more, not " + limit);
        }
        return limit;
    }

    /**
     * {@return the status of all spaces of a client, and the work that was set aside}
     *
     * @throws IllegalStateException unless the spaces have a {@linkplain SpacesBuilder#server server}
     */
    public DeviceSync sync() {
        if (engine.client == null) {
            throw new IllegalStateException("only a client synchronises: open the spaces with server(...)");
        }
        return engine.client.sync();
    }

    /**
     * Tells a client that its network or its token has changed. If it is offline, it tries to connect now. Otherwise it checks its connection,
     * and replaces it if the server stays silent for two seconds. Spaces without a server ignore this call.
     */
    public void reconnect() {
        if (engine.client != null) {
            engine.client.reconnect();
        }
    }

    /**
     * {@return the spaces that the server lists for the user of this client} The server sets them with {@link SpaceEndpoint.Builder#spacesOf}.
     *
     * @throws IllegalStateException unless the spaces have a {@linkplain SpacesBuilder#server server}
     */
    public SpaceList mySpaces() {
        if (engine.client == null) {
            throw new IllegalStateException(
                    "only a client has a user: open the spaces with server(...), or call list(...)");
        }
        return engine.client.mySpaces();
    }

    /** {@return a future that completes when the edits that were {@linkplain Space#enqueue enqueued} so far have been made} */
    @InternalApi
    public CompletableFuture<Void> whenEdited() {
        return engine.edits.whenMade();
    }

    /** Calls a listener when these spaces are closed, or at once if they are. It must not block. */
    @InternalApi
    public Subscription onClose(Runnable listener) {
        return engine.closeListeners.add(listener)::run;
    }

    /** {@return a message for each class that differs from those of the store without a history} It does not wait for the store. */
    @InternalApi
    public List<String> undeclaredChanges() {
        return engine.host.classes().undeclaredChanges();
    }

    /** {@return the figures for metrics and health checks} */
    public SpacesStats stats() {
        return engine.spaces.stats();
    }

    /**
     * Returns why these spaces cannot be sure that their background work is complete, or nothing while they are sure. They survive a passing lack
     * of heap or threads, and usually repair what it has interrupted. This names the first {@link Error} that they or their store could not repair. They go on
     * working, and the result stays until they are opened again, which is the remedy.
     *
     * <p>A space in which an update cannot be completed is loaded again, after its earlier changes are stored. Until
     * then, further changes of that space throw an {@code IllegalStateException}.
     *
     * @since 1.4.0
     */
    public Optional<String> threadFailure() {
        return engine.threadFailure();
    }

    /**
     * Waits until all changes are stored, gives the replica ID back and closes the store. That includes the edits that Kotlin's {@code edit}
     * and {@code submit} have yet to make. It also waits for the calls of {@link
     * SpacesBuilder#onLost}. Handles throw from then on. A further call only waits for the first one, unless it comes from a
     * listener or from {@code onLost}.
     *
     * <p>End your requests first. A change that begins during this call can be lost if the database fails over at the same time, and this
     * method then throws. Listeners that are still running can use the spaces as before.
     *
     * @throws org.crdt4j.spaces.store.StoreException if the store does not confirm the changes within the {@linkplain SpacesBuilder#patience
     *     patience}; {@link SpacesBuilder#onLost} has then got them
     * @throws LostChangesException if the last changes of a space were dropped for another reason; those of the others are stored
     */
    @Override
    public void close() {
        engine.close();
    }
}
