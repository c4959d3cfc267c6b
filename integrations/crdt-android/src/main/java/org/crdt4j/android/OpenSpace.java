// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import java.util.concurrent.atomic.AtomicBoolean;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;

/** A space that stays in memory and synchronised until this is closed; see {@link AppSpaces#load}. Thread-safe. */
public final class OpenSpace implements AutoCloseable {

    private final Spaces spaces;
    private final Space space;
    private final Runnable release;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    OpenSpace(Spaces spaces, Space space, Runnable release) {
        this.spaces = spaces;
        this.space = space;
        this.release = release;
    }

    /** {@return the space} Its handles read and write in memory, and a thread of the library stores the changes. */
    public Space space() {
        return space;
    }

    /** {@return all spaces of the device, for their status or to reconnect} Do not close them; {@link AppSpaces} does that. */
    public Spaces spaces() {
        return spaces;
    }

    /** Ends the use of the space without waiting. Its changes are still stored. Do not use the space or its handles afterwards. */
    @Override
    public void close() {
        if (!isClosed.getAndSet(true)) {
            release.run();
        }
    }
}
