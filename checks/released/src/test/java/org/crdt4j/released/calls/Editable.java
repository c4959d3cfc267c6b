// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

/** A record that a user edits. */
interface Editable {

    /** Returns a copy with one random edit. */
    Editable edited(Dice dice);
}
