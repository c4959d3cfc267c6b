// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.change;

import java.io.IOException;
import org.crdt4j.benchmarks.update.ReleasedClasses;
import org.jspecify.annotations.Nullable;

/** The version of the library that is measured. */
public enum Release {
    /** The current version. */
    OURS,
    /** The last release. */
    LAST_RELEASE;

    /* loaded once, so that new objects run the code that is compiled already */
    private static @Nullable Class<? extends Changes> released;

    Changes changes() throws IOException, ReflectiveOperationException {
        return this == OURS ? new LibraryChanges() : released().getConstructor().newInstance();
    }

    private static synchronized Class<? extends Changes> released() throws IOException, ReflectiveOperationException {
        if (released == null) {
            released = ReleasedClasses.load(Changes.class, LibraryChanges.class);
        }
        return released;
    }
}
