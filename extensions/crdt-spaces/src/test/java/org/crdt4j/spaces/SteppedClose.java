// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.util.concurrent.CompletableFuture;
import org.crdt4j.spaces.loaded.LastCommits;

/**
 * Takes the steps of {@link Spaces#close} for {@link Stepped} spaces, in the same order. Where that method waits, this class returns, so that the
 * test can run the tasks. It has no limit of time. {@code CloseInAFaultTest} has the real call.
 */
public final class SteppedClose {

    private enum Wait {
        DISCONNECTION,
        CHANGES,
        RECOVERY,
        LAST_CHANGES,
        NOTHING
    }

    private final Engine engine;
    private final LastCommits commits;
    private Wait wait = Wait.DISCONNECTION;
    private CompletableFuture<Void> awaited;
    private boolean hasFoundNoStore;

    /** Begins to close. */
    public SteppedClose(Spaces spaces) {
        engine = spaces.engine;
        commits = new LastCommits(engine.spaces);
        engine.closeListeners.close();
        boolean unused = engine.spaces.beginClosing();
        awaited = engine.role.disconnect();
    }

    /** Takes the next step if its wait is over, and returns whether the spaces are closed. */
    public boolean proceed() {
        if (wait != Wait.NOTHING && awaited.isDone()) {
            wait = step();
        }
        return wait == Wait.NOTHING;
    }

    /** Whether the last renewal of the lease has failed. */
    public boolean hasFoundNoStore() {
        return hasFoundNoStore;
    }

    private Wait step() {
        return switch (wait) {
            case DISCONNECTION -> {
                awaited = commits.confirmation();
                yield Wait.CHANGES;
            }
            case CHANGES -> {
                if (engine.client == null) {
                    long failures = engine.spaces.stats().failures();
                    engine.spaces.writer.step(); // the last renewal
                    hasFoundNoStore = engine.spaces.stats().failures() > failures;
                }
                yield Wait.RECOVERY;
            }
            case RECOVERY -> {
                if (commits.requestRecovery()) {
                    yield Wait.RECOVERY;
                }
                commits.refuseUses();
                awaited = commits.confirmation();
                yield Wait.LAST_CHANGES;
            }
            default -> {
                commits.giveUpRecovery();
                engine.stop(true);
                yield Wait.NOTHING;
            }
        };
    }

    @Override
    public String toString() {
        return "closing waits for " + wait;
    }
}
