// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.spaces.replica.upload.EventWatch;
import org.jspecify.annotations.Nullable;

/**
 * An object whose edits stay as they were made. That is right for those that are {@linkplain Reissuable.SelfContained self-contained}, and it
 * is the fallback for the types of the application and for what cannot be read here. An edit with dots needs the edits that it names, and
 * cannot get other numbers. Any other edit may have all that its user had seen.
 */
final class UnchangedReplay implements ObjectReplay {

    private final @Nullable CrdtType<?, ?, ?> type;
    private final Codec codec;
    private final boolean hasOtherDefaults;
    private final MutableCausalContext leftOut = new MutableCausalContext();

    /* the last edit that is left out among those of returned work, and among the others */
    private @Nullable Dot lastReturned;
    private @Nullable Dot lastOther;

    /** Creates the replay of an object whose type may be unknown, and whose edits may have been made on initial content that is dropped. */
    UnchangedReplay(@Nullable CrdtType<?, ?, ?> type, Codec codec, boolean hasOtherDefaults) {
        this.type = type;
        this.codec = codec;
        this.hasOtherDefaults = hasOtherDefaults;
    }

    @Override
    public Edit take(CausalContext events, Message.Part part) {
        return new Edit() {
            private boolean hasReturned;

            @Override
            public Issued issue(Lane lane) {
                if (lastReturned == null && lastOther == null && lane.keepsNumbers) {
                    return Issued.asMade(part, lane, List.of(), true, () -> {});
                }
                List<Dot> named = new ArrayList<>();
                Object delta = decode(part, named);
                boolean isMovable = delta != null && !(delta instanceof Causal<?>) && !hasOtherDefaults;
                return Issued.asMade(part, lane, neededBy(delta, named, hasReturned), isMovable, () -> {});
            }

            @Override
            public void leaveOut(boolean isHeldBack) {
                leftOut.addAll(events);
                Dot event = new Dot(events.origin(0), part.last());
                if (hasReturned) {
                    lastReturned = event;
                } else {
                    lastOther = event;
                }
            }

            @Override
            public void markAsReturned() {
                hasReturned = true;
            }
        };
    }

    private @Nullable Object decode(Message.Part part, List<Dot> named) {
        UnaryOperator<Dot> dots = dot -> {
            named.add(dot);
            return dot;
        };
        DotConsumer removals = (origin, event) -> named.add(new Dot(origin, event));
        try {
            return type == null
                    ? null
                    : codec.decode(
                            new EventWatch<>(type.format(), removals, origin -> {}, dots),
                            part.row().content());
        } catch (IncompatibleTypeException ofAnotherVersion) {
            return null;
        }
    }

    private List<Dot> neededBy(@Nullable Object delta, List<Dot> named, boolean hasReturned) {
        if (delta instanceof Causal<?> causal) {
            CausalContext context = causal.context();
            context.minus(context.minus(leftOut.snapshot()))
                    .forEachInterval(
                            (origin, low, high) -> named.addAll(List.of(new Dot(origin, low), new Dot(origin, high))));
            return named.stream().filter(leftOut::covers).toList();
        }
        if (delta instanceof Reissuable.SelfContained alone && alone.isSelfContained()) {
            return List.of();
        }
        List<Dot> seen = new ArrayList<>();
        if (lastReturned != null) {
            seen.add(lastReturned);
        }
        if (lastOther != null && !hasReturned) {
            seen.add(lastOther);
        }
        return seen;
    }

    @Override
    public void beginPiece() {}
}
