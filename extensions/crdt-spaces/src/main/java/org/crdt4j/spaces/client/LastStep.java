// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.protocol.Input;
import org.crdt4j.spaces.protocol.Output;
import org.jspecify.annotations.Nullable;

/**
 * The mark of the last {@link ReissueStep} in a space. It is written before the log shows that step, so that two programs on one store never move the
 * same entries to two replica IDs.
 *
 * @param emptied the events of the entries that have left their places
 */
record LastStep(long number, Instant time, CausalContext emptied) {

    private static final int FORMAT = 1;

    /* After this time, a step that the log does not show is taken for that of a program which has ended. */
    private static final Duration LONGEST = Duration.ofMinutes(1);

    private static final LastStep NONE = new LastStep(0, Instant.EPOCH, CausalContext.empty());

    /** Returns the name of the mark, which is in the reserved space. */
    static String markOf(String space) {
        return "last step in " + UUID.nameUUIDFromBytes(space.getBytes(StandardCharsets.UTF_8));
    }

    static LastStep of(byte @Nullable [] mark) {
        if (mark == null) {
            return NONE;
        }
        Input in = new Input(mark);
        if (in.count() != FORMAT) {
            throw new CorruptDataException("the unsent changes were reordered by a newer version of crdt4j");
        }
        return new LastStep(in.count(), Instant.ofEpochMilli(in.number()), in.events());
    }

    byte[] toBytes() {
        return new Output()
                .count(FORMAT)
                .count(number)
                .number(time.toEpochMilli())
                .events(emptied)
                .toBytes();
    }

    /** Returns whether a step that was begun at some time may still be under way. */
    static boolean isRecent(Instant time, Device device) {
        return Duration.between(time, device.time().instant()).abs().compareTo(LONGEST) < 0;
    }
}
