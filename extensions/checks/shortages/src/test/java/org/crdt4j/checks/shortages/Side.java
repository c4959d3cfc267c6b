// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A service as the test sees it. */
abstract class Side implements AutoCloseable {

    final String name;
    final Ledger ledger;

    Side(String name) {
        this.name = name;
        this.ledger = new Ledger(name);
    }

    /** Starts a service in the process of the test. */
    static Side here(String name, List<String> arguments) {
        return new Local(name, arguments);
    }

    /** Sends a command of {@link Service}, and returns its answer. */
    abstract CompletableFuture<String> send(String command);

    abstract boolean isRunning();

    /** Ends the service, whatever its state. */
    @Override
    public abstract void close();

    private static final class Local extends Side {

        private final Service service;
        private boolean isClosed;

        Local(String name, List<String> arguments) {
            super(name);
            service = new Service(name, arguments, ledger);
        }

        @Override
        CompletableFuture<String> send(String command) {
            return CompletableFuture.supplyAsync(() -> service.answer(command), task -> new Thread(task).start());
        }

        @Override
        boolean isRunning() {
            return !isClosed;
        }

        @Override
        public void close() {
            if (!isClosed) {
                isClosed = true;
                try {
                    service.answer("close");
                } catch (RuntimeException failure) { // after a failed run, writes may be left that nobody takes
                    Load.log(failure);
                }
            }
        }
    }
}
