// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.protocol;

import org.crdt4j.causality.VersionVector;

/**
 * A server's word that it has stored some events of a space. If its database is restored, a client may bring those back, whoever made them.
 *
 * @param generation of the space at the server; -1 if the client has never had an answer
 * @param version all that servers have reported to the client
 * @param seal only servers can make or check it
 */
@SuppressWarnings("ArrayRecordComponent") // not copied, and compared by nobody
public record Receipt(int generation, VersionVector version, byte[] seal) {

    /** The size of a seal. */
    public static final int SEAL_BYTES = 16;

    /** The receipt of a client that has never had an answer. */
    public static final Receipt NONE = new Receipt(-1, VersionVector.empty(), new byte[SEAL_BYTES]);

    /** Writes it. */
    public void write(Output out) {
        out.count(generation + 1L);
        VersionDiff.between(VersionVector.empty(), version).write(out);
        out.raw(seal);
    }

    /** Reads one. */
    public static Receipt read(Input in) {
        return new Receipt(
                in.count(Integer.MAX_VALUE) - 1,
                VersionDiff.read(in).applyTo(VersionVector.empty()),
                in.raw(SEAL_BYTES));
    }
}
