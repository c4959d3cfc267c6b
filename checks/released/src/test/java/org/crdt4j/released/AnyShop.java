// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.io.IOException;
import java.nio.file.Path;

/** A durable replica with a bounded counter, of today's version or of a released one. */
public interface AnyShop {

    /**
     * Opens the directory, adds 10 to the counter, and ends.
     *
     * @param how any of the words {@code snapshot}, {@code unforced} and {@code killed}
     * @return the rights of the replica at the end
     */
    long restock(Path directory, String how) throws IOException;
}
