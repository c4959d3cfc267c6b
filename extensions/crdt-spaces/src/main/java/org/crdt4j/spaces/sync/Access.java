// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

/** What a user may do with a space. */
public enum Access {
    /** Nothing. What the user's devices have of the space is removed from them, unless the server may lack that content, as after a restore. */
    NONE,

    /** Receive the space, and take part in its presence. */
    READ,

    /** Also change any object of the space. */
    WRITE
}
