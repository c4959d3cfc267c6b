// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.transport.PeerAddress;

/** An action that the {@link Engine} requests. */
sealed interface Action {

    /** Dial a seed, then call {@link Engine#dialed} or {@link Engine#dialFailed}. */
    record Dial(PeerAddress seed) implements Action {}

    /** A link has something to {@link Engine#poll}. */
    record Wake(Link link) implements Action {}

    /** Close the connection of a link at once. */
    record Close(Link link) implements Action {}

    /** Have the replica retire members that have been absent for long. */
    record Retire(List<ReplicaId> members) implements Action {}

    /** Log how the cluster forms, or why it does not. */
    record Warn(Consumer<FormationLog> entry) implements Action {}

    /** Tell a call that has waited for peers how many it has reached. */
    record EndWait(IntConsumer outcome, int reached) implements Action {}

    /** Notify the listeners. */
    record Tell(Consumer<NodeListener> event) implements Action {}
}
