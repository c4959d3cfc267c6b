// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Counts the changes after a marker, and their bytes. A record may have hundreds of changes, or a megabyte. Not thread-safe. */
final class Tail {

    /* Larger changes count by their size: the default of 20,000 changes stands for 4 MB. */
    private static final long BYTES_OF_A_CHANGE = 200;
    private static final long LEAST_BYTES = 4_000_000;

    final long from;
    private long changes;
    private long bytes;

    Tail(long from) {
        this.from = from;
    }

    void add(ConsumerRecord<byte[], byte[]> record, ChangeKey key) {
        byte[] value = record.value();
        if (value != null) {
            changes += key.kind() == ChangeKey.Kind.PACK ? Pack.count(value) : 1;
            bytes += value.length;
        }
    }

    /** Whether states are due, given the number of changes after which they are written. */
    boolean reaches(long limit) {
        return changes >= limit || (bytes >= LEAST_BYTES && bytes / BYTES_OF_A_CHANGE >= limit);
    }
}
