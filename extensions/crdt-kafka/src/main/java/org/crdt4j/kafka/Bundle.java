// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * The header of a record that belongs to a bundle: messages that take effect only together, such as one large message or all
 * changes since a version. A bundle is written in one transaction; records of other writers may be interleaved.
 *
 * @param id the same in all records of the bundle
 * @param isContinued whether the message continues in the next record
 */
record Bundle(long id, boolean isFirst, boolean isLast, boolean isContinued) {

    /** Below the broker's default limit of 1 MiB. */
    static final int MAX_BYTES = 900_000;

    private static final String HEADER = "b";
    private static final int FIRST = 1;
    private static final int LAST = 2;
    private static final int CONTINUED = 4;

    /** The metadata of a bundle's first record, and the total size of its messages. */
    record Written(Future<RecordMetadata> first, long bytes) {}

    /** Writes one or more messages as a bundle, consuming the iterator lazily. */
    static Written write(
            Producer<byte[], byte[]> producer,
            String topic,
            int partition,
            byte @Nullable [] key,
            Iterator<byte[]> messages) {
        long id = ThreadLocalRandom.current().nextLong();
        long bytes = 0;
        Future<RecordMetadata> first = null;
        do {
            byte[] message = messages.next();
            int from = 0;
            do {
                int to = Math.min(message.length, from + MAX_BYTES);
                boolean isWhole = to == message.length;
                byte[] part = from == 0 && isWhole ? message : Arrays.copyOfRange(message, from, to);
                Bundle position = new Bundle(id, first == null, isWhole && !messages.hasNext(), !isWhole);
                ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, partition, key, part);
                record.headers().add(HEADER, position.toBytes());
                Future<RecordMetadata> written = producer.send(record);
                first = first == null ? written : first;
                from = to;
            } while (from < message.length);
            bytes += message.length;
        } while (messages.hasNext());
        return new Written(first, bytes);
    }

    private byte[] toBytes() {
        int flags = (isFirst ? FIRST : 0) | (isLast ? LAST : 0) | (isContinued ? CONTINUED : 0);
        return ByteBuffer.allocate(Long.BYTES + 1).putLong(id).put((byte) flags).array();
    }

    /** Parses the header; returns null if the record belongs to no bundle. */
    static @Nullable Bundle of(Headers headers) {
        Header header = headers.lastHeader(HEADER);
        if (header == null || header.value() == null || header.value().length != Long.BYTES + 1) {
            return null;
        }
        ByteBuffer bytes = ByteBuffer.wrap(header.value());
        long id = bytes.getLong();
        int flags = bytes.get();
        return new Bundle(id, (flags & FIRST) != 0, (flags & LAST) != 0, (flags & CONTINUED) != 0);
    }
}
