// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import org.crdt4j.annotation.InternalApi;

/** A list, a set or a map that changes with its object. A flow must not emit it, since it always equals its earlier self. */
@InternalApi
public interface LiveView {

    /** Returns the present content as an immutable list, set or map. */
    Object snapshot();
}
