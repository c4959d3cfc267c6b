// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.faults;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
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
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketEndpoint;
import org.crdt4j.spaces.socket.SocketSession;

/** The network of one client in a test: it leads to an endpoint in this process, and can be cut. Its clock can be set wrong. */
public final class Cable implements ClientNetwork {

    public final AtomicLong bytesUp = new AtomicLong();
    public final AtomicLong bytesDown = new AtomicLong();
    public final AtomicInteger connections = new AtomicInteger();

    /** All frames that were passed on, in either direction. */
    public final Queue<Frame> frames = new ConcurrentLinkedQueue<>();

    /** The delays that the client has asked for, with their tasks. Only those below 100 ms run by themselves. */
    public final Queue<Timer> timers = new ConcurrentLinkedQueue<>();

    public volatile Duration skew = Duration.ZERO;

    private final Executor delivery = new Serial();
    private volatile SocketEndpoint endpoint;
    private volatile Predicate<Frame> breaksAt = frame -> false;
    private volatile boolean isCut;
    private volatile Plug plug;

    /** A task that waits. */
    public record Timer(Duration delay, Runnable task) {}

    public Cable(SocketEndpoint endpoint) {
        this.endpoint = endpoint;
    }

    /** Ends the connection, and refuses new ones. */
    public synchronized void cut() {
        isCut = true;
        Plug last = plug;
        if (last != null) {
            last.pull();
        }
    }

    /** Cuts the cable in place of passing on a frame. */
    public void cutAt(Predicate<Frame> condition) {
        breaksAt = condition;
    }

    public boolean isCut() {
        return isCut;
    }

    public void mend() {
        breaksAt = frame -> false;
        isCut = false;
    }

    public void leadTo(SocketEndpoint other) {
        endpoint = other;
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
        if (isCut) {
            return CompletableFuture.failedFuture(new IOException("the cable is cut"));
        }
        connections.incrementAndGet();
        Plug opened = new Plug(client);
        plug = opened;
        opened.server.complete(endpoint.open(Handshake.of("/", Map.of(), null), opened.toward(false)));
        return CompletableFuture.completedFuture(opened.toward(true));
    }

    @Override
    public InstantSource clock() {
        return () -> Instant.now().plus(skew);
    }

    @Override
    public void schedule(Duration delay, Runnable task) {
        if (delay.toMillis() < 100) {
            ClientNetwork.super.schedule(delay, task);
        } else {
            timers.add(new Timer(delay, task));
        }
    }

    private final class Plug {
        final SocketSession client;

        /* a closed endpoint hangs up before it has returned the session */
        final CompletableFuture<SocketSession> server = new CompletableFuture<>();

        boolean isPulled;

        /* once a frame is lost, no later one may arrive */
        boolean breaks;

        Plug(SocketSession client) {
            this.client = client;
        }

        void pull() {
            delivery.execute(() -> {
                if (!isPulled) {
                    isPulled = true;
                    server.join().closed();
                    client.closed();
                }
            });
        }

        private void pass(boolean isUp, byte[] message) {
            Frame frame = Frames.decode(message);
            if (!isPulled && breaksAt.test(frame)) {
                cut();
            }
            if (isCut) {
                pull();
                breaks = true;
            } else if (!isPulled && !breaks) {
                frames.add(frame);
                (isUp ? bytesUp : bytesDown).addAndGet(message.length);
                (isUp ? server.join() : client).receive(message);
            }
        }

        SocketConnection toward(boolean isUp) {
            return new SocketConnection() {
                @Override
                public void send(byte[] message) {
                    delivery.execute(() -> pass(isUp, message));
                }

                @Override
                public long queuedBytes() {
                    return 0;
                }

                @Override
                public void close(int code, String reason) {
                    pull();
                }
            };
        }
    }

    /* one task at a time, in order, on threads that all cables share */
    private static final class Serial implements Executor {
        private static final Executor THREADS = Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task, "cable");
            thread.setDaemon(true);
            return thread;
        });

        private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

        @Override
        public synchronized void execute(Runnable task) {
            last = last.thenRunAsync(task, THREADS);
        }
    }
}
