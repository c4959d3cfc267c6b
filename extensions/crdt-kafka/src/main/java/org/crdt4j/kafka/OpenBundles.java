// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Reassembles bundles that are partly read. Not thread-safe. */
final class OpenBundles {

    private final Map<Long, Open> open = new HashMap<>();

    private static final class Open {

        final long offset;
        final boolean isValid;
        final ByteArrayOutputStream partial = new ByteArrayOutputStream();

        /* the offset of the last record whose value was added */
        long addedAt = -1;

        Open(long offset, boolean isValid) {
            this.offset = offset;
            this.isValid = isValid;
        }
    }

    /**
     * The result of one record of a bundle.
     *
     * @param isValid whether the bundle is not fenced, as decided at its first record
     * @param message the message that the record completes; null if it continues
     */
    @SuppressWarnings("ArrayRecordComponent") // a carrier; these are never compared
    record Taken(boolean isValid, byte @Nullable [] message) {}

    /**
     * Adds a record, which can be repeated with the same result until {@link #pass} is called. A bundle whose first record was not read is
     * ignored, since the states cover it.
     */
    Taken take(ConsumerRecord<byte[], byte[]> record, Bundle header, boolean isValid) {
        if (header.isFirst()) {
            open.put(header.id(), new Open(record.offset(), isValid));
        }
        Open bundle = open.get(header.id());
        if (bundle == null) {
            return new Taken(false, null);
        }
        if (!header.isContinued() && bundle.partial.size() == 0) {
            return new Taken(bundle.isValid, record.value());
        }
        if (bundle.addedAt != record.offset()) {
            bundle.partial.writeBytes(record.value());
            bundle.addedAt = record.offset();
        }
        return new Taken(bundle.isValid, header.isContinued() ? null : bundle.partial.toByteArray());
    }

    /** Forgets the message that a record has completed, after it was applied. */
    void pass(Bundle header) {
        Open bundle = header.isLast() ? open.remove(header.id()) : open.get(header.id());
        if (bundle != null && !header.isContinued()) {
            bundle.partial.reset();
        }
    }

    void clear() {
        open.clear();
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /** Returns the offset of the first open bundle, or the argument if there is none. */
    long first(long otherwise) {
        return open.values().stream().mapToLong(bundle -> bundle.offset).min().orElse(otherwise);
    }
}
