// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket.link;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.spaces.socket.SocketEndpoint;

/** The open WebSockets of one endpoint, with the timer and the memory that they share. Thread-safe. */
public final class Links implements AutoCloseable {

    static final System.Logger LOG = System.getLogger("org.crdt4j.spaces.socket");
    static final int TICKS_A_SECOND = 10;

    private static final int THREADS = 16;
    private static final int SLOW_THREADS = 64;
    private static final long CLOSING_SECONDS = 10;

    /** Handles the slow messages. Each link has at most one there. */
    final Executor slow;

    private final SocketEndpoint endpoint;
    private final Executor executor;
    private final Set<Link> open = ConcurrentHashMap.newKeySet();
    private final AtomicLong freeBytes;
    private final long bytesForWriters;
    private volatile List<ExecutorService> threads = List.of();
    private volatile boolean closing;
    private int ticks;

    /**
     * Creates links without a timer.
     *
     * @param executor runs what may block or call a session
     * @param slow handles the slow messages
     * @param incompleteBytes the memory for all messages that have arrived in part
     */
    Links(SocketEndpoint endpoint, Executor executor, Executor slow, long incompleteBytes) {
        this.endpoint = endpoint;
        this.executor = executor;
        this.slow = slow;
        this.freeBytes = new AtomicLong(incompleteBytes);
        this.bytesForWriters = incompleteBytes / 2;
    }

    /** Starts the timer of an endpoint. Messages that have arrived in part may take a quarter of the heap. */
    public static Links start(SocketEndpoint endpoint) {
        ThreadFactory daemons = task -> {
            Thread thread = new Thread(task, "crdt4j-sockets");
            thread.setDaemon(true);
            return thread;
        };
        ExecutorService pool = pool(THREADS, daemons);
        ExecutorService slow = pool(SLOW_THREADS, daemons);
        Links links = new Links(endpoint, pool, slow, Runtime.getRuntime().maxMemory() / 4);
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(daemons);
        links.threads = List.of(timer, pool, slow);
        long millis = 1000 / TICKS_A_SECOND;
        var unused = timer.scheduleWithFixedDelay(links::tick, millis, millis, TimeUnit.MILLISECONDS);
        return links;
    }

    private static ExecutorService pool(int size, ThreadFactory daemons) {
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(size, size, 30, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), daemons);
        pool.allowCoreThreadTimeOut(true);
        // A socket that closes after the server has stopped must still end its session.
        pool.setRejectedExecutionHandler(
                (task, stopped) -> daemons.newThread(task).start());
        return pool;
    }

    /** Returns the link for a socket that has just opened. {@link Link#open} starts its session. */
    public Link link(Wire wire) {
        Link link = new Link(this, endpoint, wire, executor);
        open.add(link);
        if (closing) {
            link.close(Link.GOING_AWAY, "the server stops");
        }
        return link;
    }

    void tick() {
        try {
            endpoint.tick();
        } catch (RuntimeException | Error failure) { // the timer must outlive it
            LOG.log(Level.WARNING, "the periodic work of an endpoint failed", failure);
        }
        if (++ticks % TICKS_A_SECOND == 0) {
            open.forEach(Link::secondPassed);
        }
    }

    boolean reserve(long bytes, boolean isWriter) {
        long needed = isWriter ? bytes : bytes + bytesForWriters;
        return freeBytes.getAndUpdate(free -> free < needed ? free : free - bytes) >= needed;
    }

    void release(long bytes) {
        freeBytes.addAndGet(bytes);
    }

    synchronized void ended(Link link) {
        open.remove(link);
        notifyAll();
    }

    /** Closes all sockets with a code after which clients reconnect, and waits some seconds for their sessions to end. */
    @Override
    public void close() {
        closing = true;
        open.forEach(link -> link.close(Link.GOING_AWAY, "the server stops"));
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(CLOSING_SECONDS);
        try {
            awaitSessions(deadline);
            threads.forEach(ExecutorService::shutdown);
            for (ExecutorService stopping : threads) {
                stopping.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException interrupted) {
            threads.forEach(ExecutorService::shutdown);
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void awaitSessions(long deadline) throws InterruptedException {
        while (!open.isEmpty() && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
    }
}
