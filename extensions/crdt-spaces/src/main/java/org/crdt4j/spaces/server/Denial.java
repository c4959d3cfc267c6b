// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.concurrent.CompletableFuture;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.loaded.Continuations;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.protocol.SignedVersion;
import org.crdt4j.spaces.sync.SyncReason.Kind;

/**
 * Decides whether a device whose user has no access may delete its copy of a space. A restore or a new database can lose the right of the user
 * together with the content, so that copy may be the only one. It may go only if this database has signed its version, and either has all of
 * that version or has deleted the space. Otherwise the device is told to ask again later.
 *
 * @param shown the version that the device has received, which is not empty
 */
record Denial(Hub hub, String space, SignedVersion shown) {

    /**
     * Returns a future that completes when the device may delete its copy. This may wait for the space.
     *
     * @throws Exchange.Decline if the device has to keep it
     */
    CompletableFuture<Void> check() {
        VersionSigner.Signing signing = hub.signer.signingOf(space, shown);
        if (signing == null) {
            throw keepsTheCopy();
        }
        hub.spaces.refresh(space, null);
        return hub.spaces.use(space, loaded -> {
            boolean isDispensable = signing.generation().isSameAs(loaded.generation())
                    ? hasAll(loaded, signing.stamp())
                    : shown.generation() <= loaded.generation().number();
            if (!isDispensable) {
                throw keepsTheCopy();
            }
            return loaded.confirmation(); // a part of the version may have just been brought back
        });
    }

    /* After a restore that the store has not noticed, the same numbers can stand for other events. */
    private boolean hasAll(LoadedSpace loaded, long stamp) {
        VersionVector version = loaded.replica().version();
        Continuations continuations = loaded.continuations;
        return version.covers(shown.version())
                && (stamp == VersionSigner.NO_STAMP
                        || (!continuations.isAboutToReuse(shown.version(), stamp, version)
                                && continuations
                                        .reusedOf(shown.version(), stamp, version)
                                        .isEmpty()));
    }

    private static Exchange.Decline keepsTheCopy() {
        return Exchange.Decline.later(
                Kind.NO_ACCESS,
                "the user has no access, and the device keeps the space, since the server may lack its content");
    }
}
