// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.protocol;

import org.crdt4j.causality.VersionVector;

/**
 * A server's proof that it has stored some events of a space. If its database is restored, a client may upload those events again, even if
 * other replicas made them.
 *
 * @param generation of the space at the server; -1 if the client has never had an answer
 * @param version all that servers have reported to the client
 * @param signature only servers can make or check it
 */
@SuppressWarnings("ArrayRecordComponent") // the array is neither copied nor compared
public record SignedVersion(int generation, VersionVector version, byte[] signature) {

    /** The size of a signature. */
    public static final int SIGNATURE_BYTES = 16;

    /** The signed version of a client that has never had an answer. */
    public static final SignedVersion NONE = new SignedVersion(-1, VersionVector.empty(), new byte[SIGNATURE_BYTES]);

    /** Writes it. */
    public void write(Output out) {
        out.count(generation + 1L);
        VersionDiff.between(VersionVector.empty(), version).write(out);
        out.raw(signature);
    }

    /** Reads one. */
    public static SignedVersion read(Input in) {
        return new SignedVersion(
                in.count(Integer.MAX_VALUE) - 1,
                VersionDiff.read(in).applyTo(VersionVector.empty()),
                in.raw(SIGNATURE_BYTES));
    }
}
