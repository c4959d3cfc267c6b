// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import org.crdt4j.codec.Codec;

/**
 * In what portions replicas talk. What they are changes the number and size of messages, never the outcome.
 *
 * @param rowBytes how many bytes of rows make a message full
 * @param namesPerRange how many names have one fingerprint in a scan
 * @param wholeDots objects with more dots than this are sent as what the peer lacks, instead of whole
 * @param listedRuns if the dots that are left out of such a row are more runs than this, they are summarised instead of listed
 * @param toldOrigins a version of events of more replicas than this is told only to those who have another one
 * @param partBytes an object that takes more bytes than this is sent and kept in parts
 * @param partDots how many dots a part has at most
 * @param recentEvents how many of the latest events are kept as they were pushed, for peers that have missed a few
 */
public record BatchLimits(
        int rowBytes,
        int namesPerRange,
        int wholeDots,
        int listedRuns,
        int toldOrigins,
        int partBytes,
        int partDots,
        int recentEvents) {

    public static final BatchLimits STANDARD = new BatchLimits(32 * 1024, 64, 8, 512, 32, 1 << 20, 1 << 14, 4_096);

    public BatchLimits(int rowBytes, int namesPerRange, int wholeDots) {
        this(rowBytes, namesPerRange, wholeDots, STANDARD.listedRuns, STANDARD.toldOrigins);
    }

    public BatchLimits(int rowBytes, int namesPerRange, int wholeDots, int listedRuns, int toldOrigins) {
        this(
                rowBytes,
                namesPerRange,
                wholeDots,
                listedRuns,
                toldOrigins,
                STANDARD.partBytes,
                STANDARD.partDots,
                STANDARD.recentEvents);
    }

    /** For the content of a part: around it there has to be room in a message. */
    public Codec partCodec(Codec codec) {
        return codec.plain().upTo(Math.min(partBytes, codec.limits().maxMessageBytes() / 4));
    }

    /** The same with smaller parts. */
    public BatchLimits withParts(int bytes, int dots) {
        return new BatchLimits(rowBytes, namesPerRange, wholeDots, listedRuns, toldOrigins, bytes, dots, recentEvents);
    }

    /** The same with fewer events that can be sent again. */
    public BatchLimits withRecentEvents(int events) {
        return new BatchLimits(
                rowBytes, namesPerRange, wholeDots, listedRuns, toldOrigins, partBytes, partDots, events);
    }
}
