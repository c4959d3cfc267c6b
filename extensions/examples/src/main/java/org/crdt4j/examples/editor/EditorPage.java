// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.editor;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedExpiringMap;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.sequence.Cursor;

/**
 * A replica's text, for browsers. A page sends its copy and the range that the user has replaced in it. {@link ReplicatedText#replace} applies
 * that to the text, which others may have changed meanwhile. The page then receives the current text.
 */
final class EditorPage {

    private static final int LONGEST = 1_000_000;
    private static final Duration PRESENCE = Duration.ofSeconds(15);
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ReplicatedText text;

    /** The users who have the page open: cursor and name by page. */
    private final ReplicatedExpiringMap<String, String> writers;

    /** The number of the last edit of each page, which sends an edit again if the answer is lost. Guarded by this. */
    private final Map<String, Integer> lastEdits = new HashMap<>();

    private final Lock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private long changes;
    private long states;

    EditorPage(Replica replica) {
        text = replica.text("notes");
        writers = replica.expiringMap("writers");
        text.onChange(change -> tell());
        writers.onChange(change -> tell());
    }

    /** Sends the text to all open pages again. */
    void tell() {
        lock.lock();
        try {
            changes++;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Applies what a user has typed. */
    void edit(HttpExchange exchange, Form query) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(LONGEST + 1);
        if (body.length > LONGEST) {
            throw new IllegalArgumentException("this page takes texts of up to " + LONGEST / 2 + " bytes");
        }
        String parts = new String(body, StandardCharsets.UTF_8);
        String copy = parts.substring(0, query.number("copy", parts.length()));
        String typed = parts.substring(copy.length());
        int end = query.number("end", copy.length());
        int start = query.number("start", end);
        String edited = copy.substring(0, start) + typed + copy.substring(end);
        int at = query.number("at", edited.length());
        int number = query.number("number", Integer.MAX_VALUE);
        String page = query.text("page");
        String name = query.text("name");
        synchronized (this) {
            if (number > lastEdits.getOrDefault(page, 0)) {
                text.replace(copy, start, end, typed);
                lastEdits.put(page, number);
            }
        }
        writers.put(page, text.cursor(edited, at) + " " + name, PRESENCE);
    }

    /** Returns the content of a page. States are numbered, since answers and events may overtake each other. */
    synchronized Form state(boolean isLinked) {
        Form state = new Form().add("number", String.valueOf(++states)).add("linked", String.valueOf(isLinked));
        Map<String, String> present = new TreeMap<>(writers.view());
        text.update(
                now -> { // changes nothing, but reads the text and the cursors at the same moment
                    state.add("text", now.value());
                    present.forEach((page, writer) -> {
                        String[] parts = writer.split(" ", 2);
                        state.add("writer", page + " " + now.indexOf(Cursor.parse(parts[0])) + " " + parts[1]);
                    });
                });
        return state;
    }

    /** Waits up to five seconds for a change that the page has not seen; returns the number of changes so far. */
    long awaitChange(long seen) throws InterruptedException {
        lock.lock();
        try {
            long left = LOOK_NANOS;
            while (changes == seen && left > 0) {
                left = changed.awaitNanos(left);
            }
            return changes;
        } finally {
            lock.unlock();
        }
    }
}
