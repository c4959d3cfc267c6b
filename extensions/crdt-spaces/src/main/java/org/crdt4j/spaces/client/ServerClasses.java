// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.List;
import org.crdt4j.codec.ClassConflict;
import org.crdt4j.codec.ClassLayouts;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.host.StoredClasses;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/**
 * Compares the classes of a client with those of its server's store. The client does this itself, so a server neither receives nor keeps a
 * description that it cannot trust. The connection's queue owns it.
 */
final class ServerClasses {

    private final StoredClasses own;
    private List<ClassConflict> logged = List.of();

    ServerClasses(StoredClasses own) {
        this.own = own;
    }

    /** Returns why no data may be exchanged with a server that has these classes, or null if it may. */
    @Nullable
    SyncReason compare(ClassLayouts ofServer) {
        List<ClassConflict> conflicts = own.conflictsWith(ofServer);
        if (!conflicts.equals(logged)) {
            logged = conflicts;
            conflicts.forEach(each -> Client.LOGGER.log(Level.ERROR, each.describeWith("the server")));
        }
        if (!conflicts.isEmpty()) {
            return new SyncReason(
                    SyncReason.Kind.CONFLICTING_CLASSES, conflicts.get(0).describeWith("the server"));
        }
        try {
            own.addOfServer(ofServer);
        } catch (StoreException full) { // uploads can still go on, and the next connection tries again
            Client.LOGGER.log(Level.DEBUG, "the classes of the server cannot be saved", full);
        }
        return null;
    }
}
