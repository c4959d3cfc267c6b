// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspector;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.ObjectChange;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Subscription;
import org.jspecify.annotations.Nullable;

/**
 * Streams changes to visitors as server-sent events: each change of an object, and the status once per second. A visitor that cannot keep
 * up misses changes and receives their number; the replica never waits for it. Thread-safe.
 */
final class ChangeFeed implements AutoCloseable {

    static final int MAX_VISITORS = 12;
    static final String TYPE = "text/event-stream";

    private static final int MAX_WAITING = 500;
    private static final int MAX_CHARACTERS = 200;
    private static final long STATUS_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Replica replica;
    private final GossipNode node;
    private final Set<Visitor> visitors = ConcurrentHashMap.newKeySet();
    private @Nullable Subscription changes;
    private volatile boolean closed;

    private static final class Visitor {
        final BlockingQueue<JsonNode> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
        final AtomicLong missed = new AtomicLong();
    }

    ChangeFeed(GossipNode node) {
        replica = node.replica();
        this.node = node;
    }

    /** Returns whether no more visitors are accepted. */
    boolean isFull() {
        return closed || visitors.size() >= MAX_VISITORS;
    }

    /** Streams events until the visitor disconnects. */
    void serve(HttpExchange exchange, Report report) throws IOException {
        Visitor visitor = new Visitor();
        if (!enter(visitor)) {
            exchange.getResponseHeaders().set("Retry-After", "5");
            exchange.sendResponseHeaders(503, -1);
            return;
        }
        try {
            exchange.getResponseHeaders().set("Content-Type", TYPE);
            exchange.sendResponseHeaders(200, 0);
            tell(visitor, exchange.getResponseBody(), report);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            leave(visitor);
        }
    }

    private synchronized boolean enter(Visitor visitor) {
        if (closed || visitors.size() >= MAX_VISITORS) {
            return false;
        }
        visitors.add(visitor);
        if (changes == null) {
            Authors authors = new Authors(node);
            changes = replica.onChange("", change -> changed(change, authors));
        }
        return true;
    }

    private synchronized void leave(Visitor visitor) {
        visitors.remove(visitor);
        if (visitors.isEmpty()) {
            endSubscription();
        }
    }

    private void endSubscription() {
        if (changes != null) {
            changes.close();
            changes = null;
        }
    }

    private void changed(ObjectChange<?> change, Authors authors) {
        String text = PrintableText.of(change.change());
        JsonNode event = JsonNodeFactory.instance
                .objectNode()
                .put("name", change.name())
                .put("change", text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + "...")
                .put("local", change.local())
                .put("from", authors.of(change));
        for (Visitor visitor : visitors) {
            if (!visitor.waiting.offer(event)) {
                visitor.missed.incrementAndGet();
            }
        }
    }

    private void tell(Visitor visitor, OutputStream out, Report report) throws IOException, InterruptedException {
        long nextStatus = System.nanoTime();
        while (!closed) {
            long now = System.nanoTime();
            if (now - nextStatus >= 0) {
                write(out, "status", report.status());
                nextStatus = now + STATUS_NANOS;
            }
            out.flush();
            JsonNode change = visitor.waiting.poll(nextStatus - now, TimeUnit.NANOSECONDS);
            while (change != null) {
                write(out, "change", change);
                change = visitor.waiting.poll();
            }
            long missed = visitor.missed.getAndSet(0);
            if (missed > 0) {
                write(out, "missed", JsonNodeFactory.instance.numberNode(missed));
            }
        }
    }

    /* JSON contains no line breaks, so one line of data is enough. */
    private static void write(OutputStream out, String event, JsonNode data) throws IOException {
        out.write(("event: " + event + "\ndata: " + data + "\n\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public synchronized void close() {
        closed = true;
        endSubscription();
    }
}
