// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;

/**
 * A statement about the past, by which replicas know the age of traces. It is stored as the text {@code KIND MILLIS DOTS}.
 *
 * @param millis the time of the wall clock at which the statement was true
 * @param dots the text of the version, or of the ranges of {@link Kind#TRACES}
 * @param events the version; empty for traces, which are parsed only when they are needed
 */
public record Milestone(Kind kind, long millis, String dots, VersionVector events) {

    /** What a milestone says about its dots. */
    public enum Kind {
        /** These events had happened. */
        EVENTS("e"),
        /** These dots were traces, see {@link org.crdt4j.hooks.OldTraces}. */
        TRACES("t"),
        /** These events had happened, and that is so long ago that their traces may be dropped. */
        FORGOTTEN("f");

        private final String letter;

        Kind(String letter) {
            this.letter = letter;
        }
    }

    /* keeps each text far below the limits of a codec */
    private static final int LONGEST_RANGES = 16_384;

    /** Returns a milestone of a kind that has a version. */
    public static Milestone of(Kind kind, long millis, VersionVector events) {
        return new Milestone(kind, millis, events.toText(), events);
    }

    /** Returns the milestones that list some traces. Each has one replica, and then the gap before each range and its length. */
    public static List<Milestone> ofTraces(long millis, CausalContext traces) {
        List<Milestone> all = new ArrayList<>();
        for (int index = 0; index < traces.originCount(); index++) {
            long[] bounds = traces.intervals(index);
            for (int at = 0; at < bounds.length; ) {
                StringBuilder text = new StringBuilder(traces.origin(index).toString());
                for (long last = 0; at < bounds.length && text.length() < LONGEST_RANGES; at++) {
                    text.append(',').append(Long.toString(bounds[at] - last, Character.MAX_RADIX));
                    text.append(',').append(Long.toString(bounds[at + 1] - bounds[at], Character.MAX_RADIX));
                    last = bounds[++at];
                }
                all.add(new Milestone(Kind.TRACES, millis, text.toString(), VersionVector.empty()));
            }
        }
        return all;
    }

    static Optional<Milestone> parse(String text) {
        String[] parts = text.split(" ", -1);
        return Arrays.stream(Kind.values())
                .filter(kind -> parts.length == 3 && kind.letter.equals(parts[0]))
                .findAny()
                .flatMap(kind -> parse(kind, Long.parseLong(parts[1]), parts[2]));
    }

    private static Optional<Milestone> parse(Kind kind, long millis, String dots) {
        if (millis < 0 || millis > HybridTimestamp.MAX_MILLIS) {
            return Optional.empty();
        }
        boolean isTraces = kind == Kind.TRACES;
        VersionVector events = isTraces ? VersionVector.empty() : VersionVector.parse(dots);
        Milestone milestone = new Milestone(kind, millis, dots, events);
        boolean hasDots = !events.isEmpty() || (isTraces && !milestone.traces().isEmpty());
        return hasDots ? Optional.of(milestone) : Optional.empty();
    }

    /** Returns the text under which it is stored. */
    public String toText() {
        return kind.letter + " " + millis + " " + dots;
    }

    /** Returns the ranges of a milestone of traces; none if they are malformed. */
    public CausalContext traces() {
        String[] parts = dots.split(",", -1);
        ReplicaId origin = InternalSet.replica(parts[0]);
        MutableCausalContext traces = new MutableCausalContext();
        long last = 0;
        for (int at = 1; at + 1 < parts.length; at += 2) {
            long low = last + Long.parseLong(parts[at], Character.MAX_RADIX);
            long high = low + Long.parseLong(parts[at + 1], Character.MAX_RADIX);
            if (low <= last || high < low || high == Long.MAX_VALUE) {
                return CausalContext.empty();
            }
            traces.addInterval(origin, low, high);
            last = high;
        }
        return traces.snapshot();
    }
}
