// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.util.concurrent.Executor;
import java.util.function.Function;

/** Open spaces without threads: a test runs their tasks, and says when they commit and poll. */
public record Stepped(Spaces spaces) {

    /** Opens spaces with an executor for each role. That of "client" has to keep the order of its tasks. */
    public static Stepped open(SpacesBuilder builder, Function<String, Executor> executors) {
        return new Stepped(builder.open((role, pool) -> executors.apply(role), Engine::connect));
    }

    public boolean wantsToCommit() {
        return spaces.engine.writer.hasWork();
    }

    /** Commits what is waiting, and renews the lease. */
    public void commit() {
        spaces.engine.writer.step();
    }

    public void poll() {
        spaces.engine.reader.poll();
    }

    public void snapshot(String space) {
        spaces.engine.snapshots.request(space);
    }

    /** Ends the timer, and whatever else is left of a killed process. */
    public void abandon() {
        spaces.engine.abandon();
    }
}
