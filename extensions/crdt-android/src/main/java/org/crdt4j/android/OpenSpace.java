// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;

/** A space that is loaded, and stays in memory and synchronised until this is closed; see {@link AppSpaces#open}. No method blocks. Thread-safe. */
public final class OpenSpace implements AutoCloseable {

    private final String name;
    private final CompletableFuture<Spaces> loaded;
    private final Runnable release;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    OpenSpace(String name, CompletableFuture<Spaces> loaded, Runnable release) {
        this.name = name;
        this.loaded = loaded;
        this.release = release;
    }

    /**
     * Returns the space when it is in memory. Its handles read and write there, and a thread of the library stores the changes.
     *
     * @return a future that does not wait for the server. It fails if the spaces cannot be opened or the space cannot be read
     * @throws IllegalStateException if this is closed
     */
    public CompletableFuture<Space> space() {
        return Futures.copyOf(whileOpen().thenApply(spaces -> spaces.space(name)));
    }

    /** Like {@link #space}, but returns all spaces of the device, for their status or to reconnect. Do not close them; {@link AppSpaces} does. */
    public CompletableFuture<Spaces> spaces() {
        return Futures.copyOf(whileOpen());
    }

    private CompletableFuture<Spaces> whileOpen() {
        if (isClosed.get()) {
            throw new IllegalStateException("space '" + name + "' was closed: open it again");
        }
        return loaded;
    }

    /** Ends the use of the space. Its changes are still stored. Do not use the space or its handles afterwards. */
    @Override
    public void close() {
        if (!isClosed.getAndSet(true)) {
            release.run();
        }
    }
}
