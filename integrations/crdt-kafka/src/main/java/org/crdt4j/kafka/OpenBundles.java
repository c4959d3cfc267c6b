// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Bundles of which some records have been read, and others not. Not thread-safe. */
final class OpenBundles {

    private final Map<Long, Open> open = new HashMap<>();

    private static final class Open {

        final long offset;
        final boolean counts;
        final ByteArrayOutputStream begun = new ByteArrayOutputStream();

        Open(long offset, boolean counts) {
            this.offset = offset;
            this.counts = counts;
        }
    }

    /**
     * A record of a bundle.
     *
     * @param counts whether the bundle counts, which was decided at its first record
     * @param message the message that the record completes; null if it goes on
     */
    @SuppressWarnings("ArrayRecordComponent") // a carrier; these are never compared
    record Taken(boolean counts, byte @Nullable [] message) {}

    /** Takes a record; one of a bundle whose beginning was not read does not count: the states have it. */
    Taken take(ConsumerRecord<byte[], byte[]> record, Bundle place, boolean isValid) {
        if (place.isFirst()) {
            open.put(place.id(), new Open(record.offset(), isValid));
        }
        Open bundle = open.get(place.id());
        if (bundle == null) {
            return new Taken(false, null);
        }
        if (place.isLast()) {
            open.remove(place.id());
        }
        byte[] part = record.value();
        if (place.isContinued()) {
            bundle.begun.writeBytes(part);
            return new Taken(bundle.counts, null);
        }
        if (bundle.begun.size() == 0) {
            return new Taken(bundle.counts, part);
        }
        bundle.begun.writeBytes(part);
        byte[] message = bundle.begun.toByteArray();
        bundle.begun.reset();
        return new Taken(bundle.counts, message);
    }

    void clear() {
        open.clear();
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /** Where the first of them begins, or the given offset. */
    long first(long otherwise) {
        return open.values().stream().mapToLong(bundle -> bundle.offset).min().orElse(otherwise);
    }
}
