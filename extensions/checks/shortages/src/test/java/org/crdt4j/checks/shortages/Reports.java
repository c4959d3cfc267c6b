// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.Optional;
import org.crdt4j.replica.Replica;

/** Collects the failures that objects of the library report. */
final class Reports {

    /** Begins the report of a replica that has stopped. */
    static final String STOPPED = "storageFailure";

    private Reports() {}

    /** Returns the failures of these objects, or an empty text. */
    static String of(Object... owners) {
        StringBuilder text = new StringBuilder();
        for (Object owner : owners) {
            if (owner instanceof Replica replica) {
                replica.storageFailure().ifPresent(cause -> text.append(STOPPED + ": " + cause + "; "));
            } else {
                String type = owner.getClass().getSimpleName();
                threadFailure(owner).ifPresent(cause -> text.append(type + ".threadFailure: " + cause + "; "));
            }
        }
        return text.toString();
    }

    /* The child may run on the jars of a release that lacks this method, and so reports nothing. */
    private static Optional<?> threadFailure(Object owner) {
        try {
            return (Optional<?>) owner.getClass().getMethod("threadFailure").invoke(owner);
        } catch (NoSuchMethodException older) {
            return Optional.empty();
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("threadFailure() of " + owner + " has failed", failure);
        }
    }
}
