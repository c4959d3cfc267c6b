// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.Seats;
import org.crdt4j.spaces.access.AccessLog;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.spaces.threads.LogLimit;
import org.crdt4j.spaces.threads.SerialQueue;
import org.crdt4j.threads.Workers;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;

/**
 * Keeps the requests in a log of the store, which each server polls. A signal follows each request. It lets the other servers read the log at
 * once. If the request could not be stored, they obey the signal itself.
 */
final class StoredAccessRequests implements AccessRequests {

    /* A signal has to name a space, also if it is about many. */
    private static final String ALL_DOCUMENTS = "editors";

    /* ends the signal of a request that is in the log */
    private static final int STORED = 1;

    private final Seats seats;
    private final String prefix;
    private final Workers threads;
    private final Consumer<Set<String>> listener;
    private final AccessLog log;
    private final LogLimit warnings = new LogLimit();
    private final boolean isPolled;
    private final Runnable readSoon;
    private final Subscription signals;

    /** Call this before the first editor connects, since earlier requests are skipped. Closing the pool ends the polling. */
    StoredAccessRequests(
            Seats seats, String prefix, Workers threads, LongSupplier nanoTime, Consumer<Set<String>> listener) {
        this.seats = seats;
        this.prefix = prefix;
        this.threads = threads;
        this.listener = listener;
        log = seats.accessLog(prefix, nanoTime);
        tolerateOutage(log::skipStored); // if it fails, the first read reports the earlier requests too
        readSoon = SerialQueue.afresh(threads).coalescing(() -> tolerateOutage(() -> log.read(listener)));
        Optional<Duration> interval = seats.pollInterval();
        isPolled = interval.isPresent();
        interval.ifPresent(pause -> threads.repeat("looking for changes of access", pause, readSoon));
        signals = seats.onSignal((space, data) -> signalled(data));
    }

    private void tolerateOutage(Runnable reading) {
        try {
            reading.run();
        } catch (StoreException outage) {
            String problem = "changes of access at other servers cannot be read until the store answers again";
            YSession.LOGGER.log(
                    !threads.isClosed() && warnings.admits(problem) ? Level.WARNING : Level.DEBUG,
                    () -> problem + ": " + outage);
        } catch (IllegalStateException closed) {
            YSession.LOGGER.log(Level.DEBUG, "changes of access are not read, since the spaces are closed", closed);
        }
    }

    /* Both the store and the access function may be slow, and neither may delay the other. */
    @Override
    public void send(String document, Runnable askHere) {
        CompletableFuture<Void> storing = CompletableFuture.runAsync(() -> store(document), threads);
        askHere.run();
        try {
            storing.join();
        } catch (CompletionException failure) {
            if (failure.getCause() instanceof Error error) {
                throw error;
            }
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
    }

    private void store(String document) {
        ByteOutput signal = new ByteOutput()
                .octet(SignalledPresence.ACCESS_CHANGED)
                .string(prefix)
                .string(document);
        try {
            log.add(document);
            signal.octet(STORED);
        } finally {
            seats.signal(ALL_DOCUMENTS, signal.toBytes());
        }
        if (!isPolled) {
            readSoon.run(); // reading drops the old requests
        }
    }

    private void signalled(byte[] data) {
        try {
            ByteInput in = new ByteInput(data);
            if (in.octet() == SignalledPresence.ACCESS_CHANGED && in.string().equals(prefix)) {
                String document = in.string();
                if (in.hasMore() && in.octet() == STORED) {
                    readSoon.run();
                } else {
                    listener.accept(Set.of(document));
                }
            }
        } catch (CorruptDataException damaged) {
            YSession.LOGGER.log(Level.DEBUG, "a signal of another process is ignored", damaged);
        }
    }

    @Override
    public void close() {
        signals.close();
    }
}
