// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Decoded;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaSettings;
import org.crdt4j.replica.sync.DeltaSource;
import org.jspecify.annotations.Nullable;

/** Decodes each delta of an upload once, and keeps it for the checks, the rule and the join. Used by one thread. */
public final class UploadDeltas implements DeltaSource {

    /* The removals are, for each origin, the highest event that the delta removes without having it in its context. */
    private record Content(ObjectDelta<?, ?, ?> delta, HybridTimestamp latest, Map<ReplicaId, Long> removals) {}

    private final ReplicaSettings settings;
    private final VersionVector signed;
    private final @Nullable LongConsumer meter;

    /* The key is the content of a row. The rows that are made of a checked one share that array. */
    private final IdentityHashMap<byte[], Content> contents = new IdentityHashMap<>(2);

    public UploadDeltas(ReplicaSettings settings) {
        this(settings, VersionVector.empty(), null);
    }

    /**
     * Creates an instance that tells a meter, if there is one, about how much heap each decoded piece takes.
     *
     * @param signed the events that a server has accepted before
     */
    public UploadDeltas(ReplicaSettings settings, VersionVector signed, @Nullable LongConsumer meter) {
        this.signed = signed;
        this.settings = settings;
        this.meter = meter;
    }

    @Override
    public <T extends Crdt<D, C>, D extends Delta<D>, C> Decoded<D> deltaOf(
            ObjectEntry<T, D, C> entry, Message.Row row) {
        return deltaOf(entry, row, false);
    }

    /** Like the other form, for a row whose last event is known. */
    <T extends Crdt<D, C>, D extends Delta<D>, C> Decoded<D> deltaOf(
            ObjectEntry<T, D, C> entry, Message.Row row, ReplicaId author, long last) {
        return deltaOf(entry, row, signed.covers(author, last));
    }

    @SuppressWarnings("unchecked") // the row names the type with which it was decoded
    private <T extends Crdt<D, C>, D extends Delta<D>, C> Decoded<D> deltaOf(
            ObjectEntry<T, D, C> entry, Message.Row row, boolean isSigned) {
        Content content = contents.get(row.content());
        if (content == null || !entry.isReadable()) {
            content = decode(entry, row, isSigned);
            contents.put(row.content(), content);
        }
        return new Decoded<>((D) content.delta.delta, content.latest);
    }

    /* A watched format also refuses the unknown values that a document would otherwise keep. */
    private <T extends Crdt<D, C>, D extends Delta<D>, C> Content decode(
            ObjectEntry<T, D, C> entry, Message.Row row, boolean isSigned) {
        Map<ReplicaId, Long> removals = new HashMap<>();
        EventWatch<D> watch = new EventWatch<>(
                entry.type().format(),
                (origin, event) -> removals.merge(origin, event, Math::max),
                origin -> {},
                dot -> dot);
        WireFormat<D> format = meter == null ? watch : watch.metered(meter);
        Decoded<D> decoded = FutureTimes.decode(
                entry,
                settings.clock().latestAcceptable(),
                isSigned,
                latest -> settings.codec().decode(format, row.content(), latest));
        return new Content(
                new ObjectDelta<>(row.name(), entry.type(), decoded.value()), decoded.latestTimestamp(), removals);
    }

    /** Passes on the highest event of each origin that a decoded row removes without having it in its context. */
    void forEachRemoval(Message.Row row, DotConsumer action) {
        decoded(row).removals.forEach(action::accept);
    }

    /** Whether a decoded push has no values but those of some events, and removes nothing but these events and those of its sender. */
    public boolean staysWithin(Message.AnyPush push, CausalContext events, Predicate<ReplicaId> isOfSender) {
        return push.parts().stream().allMatch(part -> of(part.row()).staysWithin(events, isOfSender));
    }

    /** Returns the delta of a row that has been decoded. */
    ObjectDelta<?, ?, ?> of(Message.Row row) {
        return decoded(row).delta;
    }

    private Content decoded(Message.Row row) {
        return Objects.requireNonNull(contents.get(row.content()), "the row has not been checked");
    }
}
