// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.faults;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.socket.MemoryNetwork;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketEndpoint;
import org.crdt4j.spaces.socket.SocketSession;

/** A network in memory that records its frames, can break at a chosen one, and holds back timers. Its clock can be set wrong. */
public final class Cable extends MemoryNetwork {

    private static final Executor THREADS = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "cable");
        thread.setDaemon(true);
        return thread;
    });

    public final AtomicLong bytesUp = new AtomicLong();
    public final AtomicLong bytesDown = new AtomicLong();
    public final AtomicInteger connections = new AtomicInteger();

    /** All frames that were passed on, in either direction. */
    public final Queue<Frame> frames = new ConcurrentLinkedQueue<>();

    /** The delays that the client has asked for, with their tasks. Only those below 100 ms run by themselves. */
    public final Queue<Timer> timers = new ConcurrentLinkedQueue<>();

    public volatile Duration skew = Duration.ZERO;

    private volatile Predicate<Frame> breaksAt = frame -> false;

    /** A task that waits. */
    public record Timer(Duration delay, Runnable task) {}

    public Cable(SocketEndpoint endpoint) {
        super(endpoint, THREADS);
    }

    /** Cuts the cable in place of passing on a frame. */
    public void cutAt(Predicate<Frame> condition) {
        breaksAt = condition;
    }

    @Override
    public void mend() {
        breaksAt = frame -> false;
        super.mend();
    }

    /** Runs the waiting tasks whose delays fit. */
    public void fire(Predicate<Duration> which) {
        for (Timer timer : List.copyOf(timers)) {
            if (which.test(timer.delay) && timers.remove(timer)) {
                timer.task.run();
            }
        }
    }

    @Override
    public synchronized CompletableFuture<SocketConnection> connect(String token, SocketSession client) {
        CompletableFuture<SocketConnection> opened = super.connect(token, client);
        connections.set(connectionCount());
        return opened;
    }

    @Override
    protected boolean delivers(boolean isUp, byte[] message) {
        Frame frame = Frames.decode(message);
        if (breaksAt.test(frame)) {
            cut();
            return false;
        }
        frames.add(frame);
        (isUp ? bytesUp : bytesDown).addAndGet(message.length);
        return true;
    }

    @Override
    public InstantSource clock() {
        return () -> Instant.now().plus(skew);
    }

    @Override
    public void schedule(Duration delay, Runnable task) {
        if (delay.toMillis() < 100) {
            super.schedule(delay, task);
        } else {
            timers.add(new Timer(delay, task));
        }
    }
}
