// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The actions that the {@link Engine} requests, collected until they are performed. */
final class Outputs {
    private List<Action> actions = new ArrayList<>();
    private long deadline = Long.MAX_VALUE;

    void add(Action action) {
        actions.add(action);
    }

    void wake(Link link) {
        actions.add(new Action.Wake(link));
    }

    void close(Link link) {
        actions.add(new Action.Close(link));
    }

    void tell(Consumer<NodeListener> event) {
        actions.add(new Action.Tell(event));
    }

    /** Notes that the next deadline may be earlier than before. */
    void deadlineMoved() {
        deadline = Long.MIN_VALUE;
    }

    /** Notes a new deadline. Unlike {@link #deadlineMoved}, this wakes no timer that is due by then anyway. */
    void deadlineAt(long time) {
        deadline = Math.min(deadline, time);
    }

    /** Takes the actions since the last call. */
    List<Action> take() {
        if (actions.isEmpty()) {
            return List.of();
        }
        List<Action> taken = actions;
        actions = new ArrayList<>();
        return taken;
    }

    /** Returns a lower bound of the deadlines that are new since the last call; {@link Long#MAX_VALUE} if there are none. */
    long takeDeadline() {
        long taken = deadline;
        deadline = Long.MAX_VALUE;
        return taken;
    }
}
