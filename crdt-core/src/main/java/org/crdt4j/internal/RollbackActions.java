// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The actions that wait for the outcome of one update. Not thread-safe. */
public class RollbackActions implements Tentative {

    /* null while there are none, which is usual */
    private @Nullable List<Runnable> actions;

    @Override
    public final void onRollback(Runnable action) {
        if (actions == null) {
            actions = new ArrayList<>(1);
        }
        actions.add(action);
    }

    /** Runs the actions, because the update has failed. */
    public final void rollBack() {
        while (actions != null && !actions.isEmpty()) {
            actions.remove(actions.size() - 1).run();
        }
    }

    /** Passes the actions on to the context of the enclosing update, which may still fail. */
    public final void passTo(Object context) {
        if (actions != null && context instanceof Tentative outer) {
            actions.forEach(outer::onRollback);
        }
        actions = null;
    }
}
