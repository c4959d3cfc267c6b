// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

/** A list, a set or a map that changes with its object. A flow must not emit it, since it always equals its earlier self. */
public interface LiveView {

    /** Returns the present content as an immutable list, set or map. */
    Object snapshot();
}
