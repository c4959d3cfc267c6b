// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import org.crdt4j.annotation.InternalApi;

/** Content that was written at one time or several. Of concurrent writes the latest wins. */
@InternalApi
public interface Timed {

    /**
     * Returns the time of the write.
     *
     * @return the latest of its times
     */
    HybridTimestamp time();

    /**
     * Returns the same content with no time later than a given one, for writes whose time a server refuses.
     *
     * @param latest the latest permitted time
     * @return the same content with adjusted times
     */
    Timed notAfter(HybridTimestamp latest);
}
