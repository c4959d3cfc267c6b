// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket.link;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.memory.HeapBudget;
import org.crdt4j.spaces.memory.UploadShares;
import org.crdt4j.spaces.socket.SocketEndpoint;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;

/** The open WebSockets of one endpoint, with the timer and the memory that they share. Thread-safe. */
public final class Links implements AutoCloseable {

    static final Logger LOG = Logger.named("org.crdt4j.spaces.socket");
    static final int TICKS_A_SECOND = 10;

    private static final String THREAD_NAME = "crdt4j-sockets";
    private static final int THREADS = 16;
    private static final long CLOSING_SECONDS = 10;
    private static final int LOGGED_LIMITS = 10;

    /** How many threads of the web server may be within queued sessions at once. */
    static final int MAX_BORROWED_THREADS = 16;

    /** Runs what may block or call a session. */
    final Executor executor;

    private final ThreadFailure failure;

    /* a field, since the first use of a literal needs heap */
    private final String work;

    /**
     * A quick message is handled on the thread that has read it, which saves a change of threads. A listener may block that thread, so only a few
     * are used in this way, and further messages go to the workers of their endpoint.
     */
    final Semaphore borrowedThreads = new Semaphore(MAX_BORROWED_THREADS);

    private final SocketEndpoint endpoint;
    private final Set<Link> open = ConcurrentHashMap.newKeySet();
    private final Set<Integer> loggedLimits = ConcurrentHashMap.newKeySet();
    private final AtomicLong freeBytes;
    private final long allBytes;
    private final long bytesForWriters;

    /* a pool of its own, so that sockets which block cannot hold up the ticks */
    private volatile @Nullable Workers timer;

    private final CountDownLatch allEnded = new CountDownLatch(1);
    private volatile boolean closing;
    private volatile long deadline;
    private int ticks;

    /**
     * Creates links without a timer.
     *
     * @param incompleteBytes the memory for all large messages that have arrived in part, or are not handled yet
     */
    Links(SocketEndpoint endpoint, Executor executor, long incompleteBytes) {
        this(endpoint, executor, incompleteBytes, newFailure());
    }

    private Links(SocketEndpoint endpoint, Executor executor, long incompleteBytes, ThreadFailure failure) {
        this.failure = failure;
        work = "serving a socket";
        this.endpoint = endpoint;
        this.executor = executor;
        this.freeBytes = new AtomicLong(incompleteBytes);
        this.allBytes = incompleteBytes;
        this.bytesForWriters = incompleteBytes / 2;
    }

    /** Starts the timer of an endpoint. */
    public static Links start(SocketEndpoint endpoint) {
        ThreadFailure failure = newFailure();
        Workers workers = new Workers(THREAD_NAME, THREADS, failure);
        Links links = new Links(endpoint, workers, HeapBudget.incompleteMessages(), failure);
        Workers timer = new Workers(THREAD_NAME, 1, failure);
        links.timer = timer;
        timer.repeat("the periodic work of sockets", Duration.ofMillis(1000 / TICKS_A_SECOND), links::tick);
        return links;
    }

    private static ThreadFailure newFailure() {
        return new ThreadFailure(LOG, "the sockets of an endpoint", "Restart the web server or the process");
    }

    /** Returns the first failure of the threads of these sockets that could not be repaired. */
    public Optional<String> threadFailure() {
        return failure.get();
    }

    /** Returns the link for a socket that has just opened. {@link Link#open} starts its session. */
    public Link link(Wire wire) {
        Link link = new Link(this, endpoint, wire);
        open.add(link);
        if (closing) {
            link.serverStops();
        }
        return link;
    }

    /** Runs periodic work that may block, on another thread than that of the timer. */
    public void inBackground(Runnable task) {
        executor.execute(() -> {
            try {
                task.run();
            } catch (Error thrown) {
                survived(thrown);
            }
        });
    }

    void survived(Throwable thrown) {
        failure.survived(work, thrown);
    }

    void tick() {
        try {
            endpoint.tick();
        } catch (RuntimeException thrown) { // the links must still be checked
            LOG.log(Level.WARNING, "the periodic work of an endpoint failed", thrown);
        } catch (Error thrown) {
            survived(thrown);
        }
        if (++ticks % TICKS_A_SECOND == 0) {
            open.forEach(Link::secondPassed);
        }
    }

    /** Lets a message grow to a capacity. Large messages leave an eighth of the memory to the others, unless a single one needs it. */
    boolean reserve(long reserved, long capacity, boolean isWriter) {
        long bytes = capacity - reserved;
        long forOthers = UploadShares.isLarge(capacity) ? Math.max(0, Math.min(allBytes / 8, allBytes - capacity)) : 0;
        long needed = bytes + (isWriter ? forOthers : bytesForWriters);
        return freeBytes.getAndUpdate(free -> free < needed ? free : free - bytes) >= needed;
    }

    void release(long bytes) {
        if (bytes > 0) {
            freeBytes.addAndGet(bytes);
        }
    }

    /** Logs that a message was too large. Clients send it again and again, so each limit is logged once. */
    void logTooLarge(int limit) {
        if (loggedLimits.size() < LOGGED_LIMITS && loggedLimits.add(limit)) {
            LOG.log(
                    Level.WARNING,
                    "a socket is closed with code 1009, because its client has sent a message of more than " + limit
                            + " bytes. Further such messages are not logged");
        }
    }

    void ended(Link link) {
        open.remove(link);
        noteIfAllEnded();
    }

    private void noteIfAllEnded() {
        if (closing && open.isEmpty()) {
            allEnded.countDown();
        }
    }

    /** Begins to close all sockets with a code after which clients reconnect. The time for {@link #close} runs from the first call. */
    public void beginClosing() {
        if (!closing) {
            deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(CLOSING_SECONDS);
            closing = true;
            open.forEach(Link::serverStops);
            noteIfAllEnded();
        }
    }

    /** Closes all sockets, and waits some seconds for their sessions to end. */
    @Override
    public void close() {
        beginClosing();
        try {
            boolean unusedEnded = allEnded.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        end(timer);
        end(executor);
    }

    private void end(@Nullable Executor pool) {
        if (pool instanceof Workers workers) {
            workers.close();
            workers.awaitEnd(deadline - System.nanoTime());
        }
    }
}
