// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.messages.Report;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.spaces.sync.SyncException;

/** Writes reports to the standard output. Thread-safe. */
final class Reports {

    /** Code that uses the library. */
    interface Call {
        void run() throws Exception;
    }

    private Reports() {}

    static void send(Report.Type type, Object... fields) {
        System.out.println(Report.now(type, fields).toLine());
    }

    static void violation(Promise promise, String description) {
        send(Report.Type.VIOLATION, promise, description);
    }

    /** Runs code that may fail as the documentation says, and returns whether it has succeeded. */
    static boolean attempt(String what, Call call) {
        try {
            call.run();
            return true;
        } catch (Throwable failure) {
            classify(what, failure);
            return false;
        }
    }

    /** Reports a failure unless it is one that faults are documented to cause. */
    static void classify(String what, Throwable failure) {
        if (failure instanceof ExecutionException || failure instanceof CompletionException) {
            classify(what, failure.getCause());
        } else if (!(failure instanceof StoreException
                || failure instanceof LostChangesException
                || failure instanceof SyncException
                || failure instanceof TimeoutException)) {
            surprise(what, failure);
        }
    }

    static void surprise(String what, Throwable failure) {
        failure.printStackTrace();
        violation(
                Promise.NO_SURPRISE,
                what + ": " + failure + " at "
                        + Stream.of(failure.getStackTrace()).limit(4).toList());
    }
}
