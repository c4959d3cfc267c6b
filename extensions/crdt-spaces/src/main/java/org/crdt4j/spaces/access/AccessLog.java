// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * The requests to check access again, which the servers of a store leave for each other. Each request is a mark under a running number, and
 * one more mark holds the end of the log. Any thread may {@link #add}; only one at a time may read.
 *
 * <p>Each request has a random tag and that of its predecessor. So a reader notices both a request that was dropped before it was read, and
 * a number that is used again after a restore. A reader drops the requests that it has known for some time by its own monotonic clock, so
 * no clocks are compared.
 */
@InternalApi
public final class AccessLog {

    /** Stands for all names. */
    public static final String ALL = "";

    /** How long a request is kept at least. */
    public static final Duration KEPT = Duration.ofMinutes(15);

    private static final int PAGE = 1_000;
    private static final int HEADER_BYTES = 3 * Long.BYTES;

    /** The log has the requests after {@code dropped} up to {@code last}, which has the tag. */
    private record End(long dropped, long last, long tag) {

        static final End EMPTY = new End(0, 0, 0);

        /* A damaged mark starts the log again, which the readers take for a restore. */
        static End of(byte @Nullable [] mark) {
            if (mark == null || mark.length != HEADER_BYTES) {
                return EMPTY;
            }
            ByteBuffer in = ByteBuffer.wrap(mark);
            return new End(in.getLong(), in.getLong(), in.getLong());
        }

        byte[] encode() {
            return ByteBuffer.allocate(HEADER_BYTES)
                    .putLong(dropped)
                    .putLong(last)
                    .putLong(tag)
                    .array();
        }
    }

    private final Supplier<Store> stores;
    private final String space;
    private final String endMark;
    private final LongSupplier nanoTime;
    private final long writer = newWriter();

    /* These belong to the reader. The requests up to agingUpTo were in the log at the time agingSince. */
    private End known = End.EMPTY;
    private long agingUpTo;
    private long agingSince;

    /**
     * Creates a reader and writer, without using the store.
     *
     * @param space has the marks
     * @param topic tells this log from the others
     */
    public AccessLog(Supplier<Store> stores, String space, String topic, LongSupplier nanoTime) {
        this.stores = stores;
        this.space = space;
        this.endMark = "access/1/" + topic;
        this.nanoTime = nanoTime;
    }

    /** Returns a random number by which a writer tells its own requests from those of others. */
    public static long newWriter() {
        return ThreadLocalRandom.current().nextLong();
    }

    /** Stores a request for a name, or for {@link #ALL}. After a {@link StoreException} it may be stored or not. */
    public void add(String name) {
        byte[] text = name.getBytes(UTF_8);
        long tag = ThreadLocalRandom.current().nextLong();
        change((end, writes) -> {
            ByteBuffer request = ByteBuffer.allocate(HEADER_BYTES + text.length);
            request.putLong(end.tag).putLong(tag).putLong(writer).put(text);
            writes.put(markOf(end.last + 1), request.array());
            return new End(end.dropped, end.last + 1, tag);
        });
    }

    /** Lets the reader begin after the requests that are stored now. */
    public void skipStored() {
        known = End.of(stores.get().mark(space, endMark));
    }

    /**
     * Reports the names in the new requests of other writers, if there are any, and then drops old requests. The names include {@link #ALL}
     * if a request was missed. If the store or the listener throws, the next call reports what this one has not.
     */
    public void read(Consumer<Set<String>> listener) {
        End end = End.of(stores.get().mark(space, endMark));
        Set<String> names = new HashSet<>();
        if (!collect(end, names)) {
            agingUpTo = 0; // after a restore, those numbers belong to newer requests
            listener.accept(Collections.singleton(ALL));
        } else if (!names.isEmpty()) {
            listener.accept(names);
        }
        known = end;
        dropOld(end);
    }

    /* Returns whether the requests lead from the known end to the given one without a break. */
    private boolean collect(End end, Set<String> names) {
        long tag = known.tag;
        for (long number = known.last; number < end.last; ) {
            int count = (int) Math.min(PAGE, end.last - number);
            List<Store.Mark> page = stores.get().marks(space, endMark + "/", markOf(number), count);
            if (page.isEmpty()) {
                return false;
            }
            for (Store.Mark request : page) {
                ByteBuffer in = ByteBuffer.wrap(request.value());
                if (in.remaining() < HEADER_BYTES || in.getLong() != tag) {
                    return false;
                }
                tag = in.getLong();
                if (in.getLong() != writer) {
                    names.add(UTF_8.decode(in).toString());
                }
            }
            number += page.size();
        }
        return tag == end.tag;
    }

    /* One call drops one page, so that new requests do not wait for long. */
    private void dropOld(End seen) {
        long now = nanoTime.getAsLong();
        if (agingUpTo <= seen.dropped) {
            agingUpTo = seen.last;
            agingSince = now;
        } else if (now - agingSince >= KEPT.toNanos()) {
            change((end, writes) -> {
                long upTo = Math.min(Math.min(agingUpTo, end.last), end.dropped + PAGE);
                for (long number = end.dropped + 1; number <= upTo; number++) {
                    writes.put(markOf(number), null);
                }
                return new End(Math.max(end.dropped, upTo), end.last, end.tag);
            });
        }
    }

    /* The step gets the present end, adds its other writes, and returns the new end. It is repeated if another writer was faster. */
    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    private void change(BiFunction<End, Map<String, byte @Nullable []>, End> step) {
        Store store = stores.get();
        while (true) {
            Store.Head head = store.heads(Collections.singleton(space)).getOrDefault(space, Store.Head.NONE);
            byte[] present = store.mark(space, endMark);
            Map<String, byte @Nullable []> writes = new HashMap<>();
            End next = step.apply(End.of(present), writes);
            writes.put(endMark, next.encode());
            if (store.mark(space, head.generation(), endMark, present, writes)) {
                return;
            }
        }
    }

    private String markOf(long number) {
        return String.format(Locale.ROOT, "%s/%016x", endMark, number);
    }
}
