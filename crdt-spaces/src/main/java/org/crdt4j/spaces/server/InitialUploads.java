// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.InitialContent;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.spaces.initial.Claims;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.protocol.Frame;

/** Keeps two clients from storing different initial content for one object, also at two servers. */
final class InitialUploads {

    private final Hub hub;
    private final LoadedSpace loaded;
    /* the identities of the client's initial content for objects that have none here */
    private final List<ReplicaId> offered = new ArrayList<>(0);

    /**
     * Declines an upload with initial content for an object that has got other content since the last answer. The client then learns of that
     * content, and withdraws its own before it uploads again.
     *
     * @param writers the identities of which the client has other events than the server has signed
     */
    InitialUploads(Hub hub, Watch watch, LoadedSpace loaded, Collection<ReplicaId> writers) {
        this.hub = hub;
        this.loaded = loaded;
        if (writers.stream().noneMatch(InitialContent::isContent)) {
            return;
        }
        VersionVector version = loaded.replica().version();
        Set<Long> reported = InitialContent.objectsOf(Objects.requireNonNull(watch.reported));
        Set<Long> present = InitialContent.objectsOf(version);
        for (ReplicaId writer : writers) {
            long object = InitialContent.objectOf(writer);
            if (InitialContent.isContent(writer) && version.get(writer) == 0 && !reported.contains(object)) {
                if (present.contains(object)) {
                    throw new Exchange.Decline(Frame.Why.LATER);
                }
                offered.add(writer);
            }
        }
    }

    /**
     * Claims the objects whose initial content is in an upload, or declines the upload if another has one of them. A claim keeps all other
     * content from its object, so it is made only for an upload that can be applied and that the rule has accepted.
     *
     * @throws org.crdt4j.error.CrdtException if the upload cannot be applied
     */
    void claim(byte[] upload, Predicate<ReplicaId> mayWrite) {
        if (offered.isEmpty()) {
            return;
        }
        VersionVector uploaded = ReplicaLog.of(loaded.replica()).check(upload, mayWrite);
        Claims claims = new Claims(hub.spaces.store(), loaded.name());
        int generation = loaded.generation().number();
        for (ReplicaId writer : offered) {
            InitialContent.Event wanted = new InitialContent.Event(writer, new byte[0]);
            if (uploaded.get(writer) > 0
                    && !claims.claim(generation, wanted, hub.rules.clock().millis())
                            .identity()
                            .equals(writer)) {
                throw new Exchange.Decline(Frame.Why.LATER);
            }
        }
    }
}
