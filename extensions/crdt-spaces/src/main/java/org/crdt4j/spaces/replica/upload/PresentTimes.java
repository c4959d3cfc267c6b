// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.unreadable.KnownTypes;

/**
 * Replaces the times that a server would refuse in the unsent pushes of a device. Each push keeps its numbers and its values, so it stays a
 * transaction that the server can refuse alone. The new times have the order of the old ones, and equal times stay equal, since a move repeats
 * the time of its value. Used once, under the replica's lock.
 */
final class PresentTimes {

    private final Codec codec;
    private final KnownTypes types;
    private final HybridClock clock;
    private final Function<Message.Row, HybridTimestamp> latestThatStays;
    private final Map<Effect.Key, HybridTimestamp> limits = new HashMap<>();
    private final NavigableMap<HybridTimestamp, HybridTimestamp> newTimes = new TreeMap<>();

    /** Creates an instance, given the latest time that the server accepts for the object of a row. */
    PresentTimes(
            Codec codec, KnownTypes types, HybridClock clock, Function<Message.Row, HybridTimestamp> latestThatStays) {
        this.codec = codec;
        this.types = types;
        this.clock = clock;
        this.latestThatStays = latestThatStays;
    }

    /** Returns a replacement for each of some pushes that has such a time. */
    List<Message.AnyPush> replacements(List<Message.AnyPush> pushes) {
        List<Message.AnyPush> late = new ArrayList<>();
        for (Message.AnyPush push : pushes) {
            List<HybridTimestamp> found = new ArrayList<>();
            push.parts().forEach(part -> collect(part.row(), found));
            found.forEach(time -> newTimes.put(time, time));
            if (!found.isEmpty()) {
                late.add(push);
            }
        }
        newTimes.replaceAll((old, same) -> new HybridTimestamp(clock.nextOfWrite(0, false)));
        return late.stream().map(this::replacement).toList();
    }

    private void collect(Message.Row row, List<HybridTimestamp> found) {
        List<HybridTimestamp> times = new ArrayList<>();
        Optional<Message.Row> readable = withTimes(row, time -> {
            times.add(time);
            return time;
        });
        if (readable.isPresent()) {
            found.addAll(times);
        }
    }

    private Message.AnyPush replacement(Message.AnyPush push) {
        List<Message.Part> parts = new ArrayList<>();
        for (Message.Part part : push.parts()) {
            Message.Row row = withTimes(part.row(), time -> newTimes.getOrDefault(time, time))
                    .orElse(part.row());
            parts.add(new Message.Part(part.previous(), part.last(), row));
        }
        return PushJoin.push(push.origin(), push.first(), push.last(), parts);
    }

    /* Returns nothing for operations, which keep their times, and for a row that another version of the application has written. */
    private Optional<Message.Row> withTimes(Message.Row row, UnaryOperator<HybridTimestamp> ofLate) {
        CrdtType<?, ?, ?> type = types.get(row.type());
        try {
            return type instanceof CausalType<?, ?, ?>
                    ? Optional.of(encoded(row, type, time -> isLate(row, time) ? ofLate.apply(time) : time))
                    : Optional.empty();
        } catch (IncompatibleTypeException unknownClass) {
            return Optional.empty();
        }
    }

    private <D extends Delta<D>> Message.Row encoded(
            Message.Row row, CrdtType<?, D, ?> type, UnaryOperator<HybridTimestamp> times) {
        D delta = codec.decode(EventWatch.retiming(type.format(), times), row.content());
        return Message.Row.ofDelta(row.name(), type, codec.plain().encode(type.format(), delta));
    }

    private boolean isLate(Message.Row row, HybridTimestamp time) {
        return time.compareTo(clock.latestAcceptable()) > 0
                && time.compareTo(limits.computeIfAbsent(Effect.Key.of(row), key -> latestThatStays.apply(row))) > 0;
    }
}
