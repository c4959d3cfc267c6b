// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.faults;

import java.util.List;
import java.util.Random;
import org.crdt4j.processes.messages.Waits;

/** The random choices of faults. A seed fixes them, but not the timing of the processes. */
public record Choices(Random random) {

    public <T> T of(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }

    public boolean flip() {
        return random.nextBoolean();
    }

    /** Returns how long a short trouble lasts. */
    public long briefMillis() {
        return random.nextLong(200, 1_200);
    }

    /** Lets the processes run for as long as a short trouble lasts. */
    public void pauseBriefly() {
        Waits.pause(briefMillis());
    }
}
