// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.OptionalLong;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;

/**
 * Finds a time by which all changes of a log were made, so that a time to live does not begin again if their writer was killed before it
 * recorded their age. Writers with a time to live put it into a header, since Kafka's timestamp is not from the replica's clock. Not thread-safe.
 */
final class ChangeTimes {

    private static final String HEADER = "t";

    private long latest = Long.MIN_VALUE;
    private boolean isKnown;

    static void addTo(Headers headers, Clock clock) {
        headers.add(
                HEADER, ByteBuffer.allocate(Long.BYTES).putLong(clock.millis()).array());
    }

    /** Takes the headers of the next change. */
    void take(Headers headers) {
        Header header = headers.lastHeader(HEADER);
        byte[] time = header == null ? null : header.value();
        isKnown = false;
        if (time != null && time.length == Long.BYTES) {
            isKnown = true;
            latest = Math.max(latest, ByteBuffer.wrap(time).getLong());
        }
    }

    OptionalLong madeBy() {
        return isKnown ? OptionalLong.of(latest) : OptionalLong.empty();
    }
}
