// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import java.time.Duration;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Sampler;

/**
 * Tells whether the server can store edits. It asks the database in the background, because an idle server would notice an outage only much
 * later. Thread-safe.
 */
final class Health {

    /* This allows for the pause of the sampler and for two requests of two seconds each. */
    private static final Duration OLDEST = Duration.ofSeconds(6);

    /**
     * What is known at one moment.
     *
     * @param age the time since the last request that the database has answered
     */
    record State(boolean isUp, Duration age) {}

    private final Spaces spaces;

    /* It runs as long as the process. */
    private final Sampler<Boolean> answers;

    Health(Spaces spaces) {
        this.spaces = spaces;
        answers = new Sampler<>(() -> spaces.list("", "", 1).isEmpty());
        answers.tryToFetch(); // so that the first request for the health has an answer
        answers.start();
    }

    /** Returns what is known, without waiting for the database. */
    State state() {
        Sampler.Sample<Boolean> last = answers.sample();
        boolean isAnswering = last.failure() == null && last.age().compareTo(OLDEST) < 0;
        return new State(isAnswering && spaces.stats().isStoring(), last.age());
    }
}
