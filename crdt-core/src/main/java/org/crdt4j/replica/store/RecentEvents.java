// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.PushedEvent;
import org.jspecify.annotations.Nullable;

/** The latest pushed events, for peers that have missed a few. Not thread-safe. */
public final class RecentEvents {

    private static final long MAX_BYTES = 1 << 20;

    /* for a peer that lacks more events, the current objects are cheaper */
    private static final int MAX_RESENT = 512;

    private static final int MIN = 4;

    /* the heap of an event on one object  apart from its content: its records, two short names, and its place here */
    private static final int OVERHEAD = 256;

    private static final @Nullable PushedEvent[] NO_EVENTS = {};
    private static final int[] NO_LENGTHS = {};

    /* A ring buffer. The lengths are stored separately, so that evicting an event does not read it: that would be a cache miss. */
    private @Nullable PushedEvent[] events = NO_EVENTS;
    private int[] lengths = NO_LENGTHS;
    private final int most;
    private final int mostHeap;
    private int first;
    private int size;
    private long bytes;

    /**
     * Creates an empty buffer.
     *
     * @param most the maximum number of events
     * @param mostHeap the approximate number of bytes that they may take
     */
    public RecentEvents(int most, int mostHeap) {
        this.mostHeap = mostHeap;
        this.most = most;
    }

    /** Adds an event, and evicts the oldest ones if necessary. */
    public void add(PushedEvent event) {
        if (most == 0 || mostHeap < OVERHEAD) {
            return;
        } else if (size == most) {
            removeFirst();
        } else if (size == events.length) {
            grow();
        }
        int length = (int) Math.min(event.length(), Integer.MAX_VALUE);
        int last = at(size++);
        events[last] = event;
        lengths[last] = length;
        bytes += length;
        while (bytes > MAX_BYTES || bytes + (long) size * OVERHEAD > mostHeap) {
            removeFirst();
        }
    }

    private int at(int index) {
        return first + index & events.length - 1;
    }

    private void removeFirst() {
        bytes -= lengths[first];
        events[first] = null;
        first = at(1);
        size--;
    }

    private void grow() {
        @Nullable PushedEvent[] longer = new PushedEvent[Math.max(MIN, 2 * size)];
        int[] theirLengths = new int[longer.length];
        for (int index = 0; index < size; index++) {
            longer[index] = events[at(index)];
            theirLengths[index] = lengths[at(index)];
        }
        events = longer;
        lengths = theirLengths;
        first = 0;
    }

    /** Removes all events. */
    public void clear() {
        Arrays.fill(events, null);
        size = 0;
        bytes = 0;
    }

    /**
     * Returns the events that a peer lacks, if it asks for events and there are few.
     *
     * @param pull the peer's request
     * @param received the events that this replica has
     */
    public List<Message.AnyPush> missedBy(Message.Pull pull, CausalContext received) {
        CausalContext beyond = pull.beyond();
        if (beyond == null) {
            return List.of();
        }
        CausalContext seen = CausalContext.of(pull.version()).join(beyond);
        CausalContext missing = received.minus(seen);
        CausalContext lost = before(seen, missing);
        if (lost.isEmpty()) {
            return find(missing);
        }
        List<Message.AnyPush> complete = find(withEarlier(lost, missing));
        return complete.isEmpty() ? find(lost) : complete;
    }

    /* Adds the missing events that arrived here before a lost one. It may build on them, as an insert does on the text around it. */
    private CausalContext withEarlier(CausalContext lost, CausalContext missing) {
        MutableCausalContext wanted = new MutableCausalContext(lost);
        boolean isEarlier = false;
        for (int index = size - 1; index >= 0; index--) {
            PushedEvent event = events[at(index)];
            if (event != null && missing.covers(event.origin(), event.last())) {
                isEarlier |= lost.covers(event.origin(), event.last());
                if (isEarlier) {
                    wanted.addInterval(event.origin(), event.first(), event.last());
                }
            }
        }
        return wanted.snapshot();
    }

    /* Leaves out the events after the peer's last one of each origin: they are usually still in transit, not lost. */
    private static CausalContext before(CausalContext seen, CausalContext missing) {
        CausalContext.Builder before = new CausalContext.Builder();
        missing.forEachInterval((origin, first, last) -> {
            if (last < seen.max(origin)) {
                before.add(origin, first, last);
            }
        });
        return before.build();
    }

    /** Returns the events with these numbers in the order of arrival; empty if there are too many or some are not kept. */
    public List<Message.AnyPush> find(CausalContext numbers) {
        List<PushedEvent> found = new ArrayList<>();
        long left = numbers.size();
        for (int index = size - 1; index >= 0 && left > 0 && found.size() < MAX_RESENT; index--) {
            PushedEvent event = events[at(index)];
            if (event != null && numbers.covers(event.origin(), event.last())) {
                found.add(event);
                left -= event.last() - event.first() + 1;
            }
        }
        Collections.reverse(found);
        try {
            return left == 0 ? found.stream().map(PushedEvent::written).toList() : List.of();
        } catch (CrdtException | IllegalArgumentException refusal) {
            return List.of(); // the peer then gets rows, which can leave out parts
        }
    }
}
