// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.time.Instant;
import java.util.Optional;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.node.NodeListener;
import org.jspecify.annotations.Nullable;

/** Remembers when the starter's node last lost a link. A node without links has heard nothing since then. Thread-safe. */
final class LastLink {

    private volatile @Nullable Instant lostAt;

    /** The listener is no bean, so that an application which injects its own {@code NodeListener} finds only that. */
    NodeListener listener() {
        return new NodeListener() {
            @Override
            public void unlinked(ReplicaId peer, String name) {
                lostAt = Instant.now();
            }
        };
    }

    Optional<Instant> lostAt() {
        return Optional.ofNullable(lostAt);
    }
}
