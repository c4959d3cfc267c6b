// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.write;

import java.util.function.Consumer;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.jspecify.annotations.Nullable;

/**
 * Runs mutators and holds back what they throw, so that the delta of their earlier changes can be collected. That includes checked exceptions,
 * which other JVM languages throw without declaring them.
 */
final class Attempt<T extends Crdt<D, ?>, D extends Delta<D>> implements Runnable {

    private final T live;
    private final Consumer<? super T> mutators;
    private @Nullable Throwable failure;

    Attempt(T live, Consumer<? super T> mutators) {
        this.live = live;
        this.mutators = mutators;
    }

    /** Runs the mutators, and returns their delta. It throws only if no delta describes what they have done. */
    D collect() {
        try {
            return live.inOneDelta(this);
        } catch (IllegalStateException interrupted) {
            throwFailure();
            throw interrupted;
        }
    }

    @Override
    public void run() {
        try {
            mutators.accept(live);
        } catch (Throwable thrown) {
            failure = thrown;
        }
    }

    @Nullable
    Throwable failure() {
        return failure;
    }

    /** Throws what the mutators have thrown, if anything. */
    @SuppressWarnings("unchecked") // the cast is erased, so a checked exception passes unchanged
    <X extends Throwable> void throwFailure() throws X {
        if (failure != null) {
            throw (X) failure;
        }
    }
}
