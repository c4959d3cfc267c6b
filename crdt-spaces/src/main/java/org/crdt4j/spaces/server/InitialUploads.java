// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.InitialContent;
import org.crdt4j.spaces.initial.Claims;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.protocol.Frame;

/** Keeps two clients from storing different initial content for one object, also at two servers. */
final class InitialUploads {

    private InitialUploads() {}

    /**
     * Declines an upload with initial content for an object that has got other content since the last answer. The client then learns of that
     * content, and withdraws its own before it uploads again.
     *
     * @param writers the identities of which the client has other events than the server has signed
     */
    static void check(Hub hub, Watch watch, LoadedSpace loaded, Collection<ReplicaId> writers) {
        if (writers.stream().noneMatch(InitialContent::isContent)) {
            return;
        }
        VersionVector version = loaded.replica().version();
        Set<Long> reported = InitialContent.objectsOf(Objects.requireNonNull(watch.reported));
        Set<Long> present = InitialContent.objectsOf(version);
        Claims claims = new Claims(hub.spaces.store(), watch.space);
        for (ReplicaId writer : writers) {
            long object = InitialContent.objectOf(writer);
            if (!InitialContent.isContent(writer) || version.get(writer) > 0 || reported.contains(object)) {
                continue;
            }
            InitialContent.Event wanted = new InitialContent.Event(writer, new byte[0]);
            int generation = loaded.generation().number();
            if (present.contains(object)
                    || !claims.claim(generation, wanted, hub.rules.clock().millis())
                            .identity()
                            .equals(writer)) {
                throw new Exchange.Decline(Frame.Why.LATER);
            }
        }
    }
}
