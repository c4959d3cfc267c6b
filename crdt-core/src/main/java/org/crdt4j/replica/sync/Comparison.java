// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.message.Fingerprint;
import org.crdt4j.replica.message.Message;

/** Compares objects with those of a diverged peer: one with the same events but different content. */
public interface Comparison {

    /** Whether a difference should be examined now. */
    boolean isDue(Fingerprint mine, Fingerprint theirs);

    /** Handles the fingerprint of a range of names from a peer at this version. */
    Reaction receive(Message.RangeDigest digest, VersionVector peerSaw);

    /** Handles the peer's objects in a range of names. */
    Reaction receive(Message.RangeRows rows);
}
