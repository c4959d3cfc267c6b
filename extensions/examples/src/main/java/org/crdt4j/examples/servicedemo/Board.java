// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.crdt4j.examples.service.Letter;
import org.crdt4j.examples.service.Shop;

/** All that the page shows: both nodes, the link and the last letters. A reader can wait for its next change. Thread-safe. */
final class Board {

    private static final int LETTERS_OF_A_KIND = 12;

    /* A write is the only way to notice that a browser has gone. */
    private static final long LONGEST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final InstantSource clock;
    private final List<NodeView> nodes = new ArrayList<>();
    private final Deque<Letter> letters = new ArrayDeque<>();
    private boolean isLinked = true;
    private long version;

    /**
     * The board at one moment.
     *
     * @param letters the newest first
     */
    record View(long version, long millis, boolean linked, List<NodeView.Rows> nodes, List<Letter> letters) {}

    Board(InstantSource clock) {
        this.clock = clock;
    }

    void follow(String name, Shop shop) {
        NodeView node = new NodeView(name, shop, this::changed);
        synchronized (this) {
            nodes.add(node);
        }
    }

    synchronized void showLink(boolean isOn) {
        isLinked = isOn;
        changed();
    }

    synchronized void show(Letter letter) {
        letters.addFirst(letter);
        letters.stream()
                .filter(other -> other.kind() == letter.kind())
                .skip(LETTERS_OF_A_KIND)
                .findFirst()
                .ifPresent(letters::remove);
        changed();
    }

    private synchronized void changed() {
        version++;
        notifyAll();
    }

    /** Returns the view as soon as it has another version than the given one, or after some seconds. */
    synchronized View after(long seen) throws InterruptedException {
        long end = System.nanoTime() + LONGEST_WAIT_NANOS;
        while (version == seen && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        List<NodeView.Rows> rows = nodes.stream().map(NodeView::rows).toList();
        return new View(version, clock.millis(), isLinked, rows, List.copyOf(letters));
    }
}
