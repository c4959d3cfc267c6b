// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.protocol;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Decoded;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.objects.Assembly;
import org.crdt4j.replica.objects.KeptMessages;
import org.crdt4j.replica.objects.KnownTypes;
import org.crdt4j.replica.objects.LateTimes;
import org.crdt4j.replica.objects.ObjectContext;
import org.crdt4j.replica.objects.ObjectEntry;
import org.crdt4j.replica.objects.ReplicaState;
import org.crdt4j.replica.objects.UnreadableEntry;
import org.crdt4j.replica.objects.WholeRow;
import org.jspecify.annotations.Nullable;

/** Keeps what cannot be read here, and reads it as soon as it can be. Guarded by the replica's lock. */
public final class UnreadableObjects {

    /* An object becomes unreadable with the first message that cannot be decoded: what it held is then the first of the messages that are
     * kept. It is readable again when all of them can be decoded, and every event has come on which they build. They are applied in the order
     * in which they came, to a new object that counts as seen what their senders had seen.
     *
     * So its clock says the truth all the time: what is reflected on the object is in the messages. */

    private static final WireFormat<CausalContext> CONTEXT = WireFormat.context();

    private static final int MOST_REQUESTS = 16;

    private static final Logger LOGGER = System.getLogger("org.crdt4j.replica");
    private static final int MOST_LOGGED = 100;

    /** A message about an object that could not be read. */
    @SuppressWarnings("ArrayRecordComponent") // a carrier; these are never compared
    public record Kept(String name, String type, VersionVector clock, byte[] message) {}

    private final String replica;
    private final ReplicaState state;
    private final KnownTypes types;

    /** What the log says is missing. */
    private final Set<String> logged = new HashSet<>();

    public UnreadableObjects(String replica, ReplicaState state, KnownTypes types) {
        this.replica = replica;
        this.state = state;
        this.types = types;
    }

    /** The object that a row is about, which may be new and is then not yet part of the replica. */
    public ObjectEntry<?, ?, ?> entryOf(Message.Row row) {
        return entryOf(row, state.find(row.name()).orElse(null));
    }

    /** The same, for a caller that has already looked up the name. */
    ObjectEntry<?, ?, ?> entryOf(Message.Row row, @Nullable ObjectEntry<?, ?, ?> present) {
        if (present != null) {
            if (!present.type().name().equals(row.type())) {
                throw row.incompatible(present.type());
            }
            return present;
        }
        CrdtType<?, ?, ?> type = types.get(row.type());
        return type == null
                ? prepare(row.name(), row.type(), new MutableCausalContext(), types.unknown(row.type()))
                : state.prepare(row.name(), type);
    }

    /** An event as a peer can take it that has nothing but what is kept of the objects. */
    static Message.Fresh alone(Message.Fresh event, ReplicaState state) {
        List<Message.Part> parts = event.parts().stream()
                .map(part -> {
                    UnreadableEntry entry = state.unreadable().get(part.row().name());
                    long previous =
                            entry == null ? part.previous() : entry.messages().previous(event, part);
                    return new Message.Part(previous, part.last(), part.row());
                })
                .toList();
        return event instanceof Message.Push push
                ? new Message.Push(
                        push.origin(), push.first(), push.last(), parts.get(0).previous(), push.row())
                : new Message.AtomicPush(event.origin(), event.first(), event.last(), parts);
    }

    private UnreadableEntry prepare(String name, String typeName, MutableCausalContext clock, CrdtException reason) {
        return new UnreadableEntry(name, typeName, new ObjectContext(state, clock), reason);
    }

    /* A type may be missing only until the application asks for the first handle, so that is no warning. */
    private void log(UnreadableEntry entry) {
        if (logged.size() < MOST_LOGGED
                && logged.add(String.valueOf(entry.reason().getMessage()))) {
            Level level = types.get(entry.type().name()) == null ? Level.INFO : Level.WARNING;
            LOGGER.log(level, "{0}: {1}", replica, entry.refusal().getMessage());
        }
    }

    /** Keeps a row that cannot be decoded. */
    public void keep(
            ObjectEntry<?, ?, ?> entry, WholeRow whole, VersionVector header, IncompatibleTypeException reason) {
        Message.Row row = whole.row();
        VersionVector before = entry.clock().vector();
        CausalContext clock = CausalContext.of(row.clock());
        boolean saysNothing = !row.leftOut().isEmpty() && row.leftOut().covers(clock);
        UnreadableEntry kept = unreadable(entry, reason);
        if (!saysNothing) {
            kept.add(KeptMessages.rows(KeptMessages.NO_ANSWER, row, header), whole.otherPieces());
        }
        kept.clock().addAll(clock);
        state.reindex(kept, before);
        readAgain(kept);
    }

    /** Keeps what an event is on an object, if that cannot be decoded. */
    public void keep(ObjectEntry<?, ?, ?> entry, Message.Fresh event, Message.Part part, CrdtException reason) {
        VersionVector before = entry.clock().vector();
        UnreadableEntry kept = unreadable(entry, reason);
        kept.add(event);
        kept.clock().fill(event.origin(), part.last());
        state.reindex(kept, before);
        readAgain(kept);
    }

    private UnreadableEntry unreadable(ObjectEntry<?, ?, ?> entry, CrdtException reason) {
        if (entry instanceof UnreadableEntry present) {
            addNew(present);
            return present;
        }
        UnreadableEntry kept = prepare(entry.name(), entry.type().name(), entry.clock(), reason);
        if (state.contains(entry)) {
            WholeRow whole = encoded(entry);
            VersionVector seen = state.version().join(entry.floor());
            kept.add(KeptMessages.rows(KeptMessages.NO_ANSWER, whole.row(), seen), whole.otherPieces());
            state.replace(entry, kept);
            log(kept);
        } else {
            addNew(kept);
        }
        return kept;
    }

    private WholeRow encoded(ObjectEntry<?, ?, ?> entry) {
        Codec codec = state.codec();
        try {
            return WholeRow.of(
                    entry.row(VersionVector.empty(), codec.upTo(codec.limits().maxMessageBytes() / 2)));
        } catch (LimitExceededException tooLarge) {
            List<byte[]> contents = new ArrayList<>();
            entry.pieces(VersionVector.empty(), codec, null).forEachRemaining(piece -> contents.add(piece.content()));
            return WholeRow.of(
                    new Message.Row(
                            entry.name(),
                            entry.type().name(),
                            entry.clock().vector(),
                            CausalContext.empty(),
                            new byte[0]),
                    contents);
        }
    }

    /* what was here before, and has been dropped, must not come back */
    private void addNew(UnreadableEntry entry) {
        if (!state.contains(entry)) {
            if (!state.floor().isEmpty()) {
                entry.add(KeptMessages.absence(KeptMessages.NO_ANSWER, entry.name(), state.floor()));
            }
            state.add(entry);
            log(entry);
        }
    }

    /**
     * The events of others on which the content of an event builds. Deltas of types with dots begin with them, whatever follows. Other
     * contents do not name replicas that are known here in this way, but for rare cases: then the event comes again with a whole state.
     */
    CausalContext contextOf(byte[] content, ReplicaId author) {
        CausalContext[] context = {CausalContext.empty()};
        WireFormat<Boolean> beginning = new WireFormat<>() {
            @Override
            public void write(Boolean value, WireOutput out) {}

            @Override
            public Boolean read(WireInput in) {
                context[0] = CONTEXT.read(in);
                return true;
            }
        };
        try {
            state.codec().decode(beginning, content);
        } catch (CrdtException rest) {
            // the rest is left over, or this is no context
        }
        boolean isContext = context[0].origins().stream()
                .anyMatch(origin -> origin.equals(author) || state.received().max(origin) > 0);
        return isContext ? context[0] : CausalContext.empty();
    }

    private List<String> withLongMessages() {
        return state.unreadable().values().stream()
                .filter(entry -> entry.messages().isLong(state.batchLimits().rowBytes()))
                .map(ObjectEntry::name)
                .limit(MOST_REQUESTS)
                .toList();
    }

    /** Asks a peer who it is, if a whole state would take the place of many messages: only whoever makes an answer can be asked for a part of it. */
    List<byte[]> askFor(List<byte[]> answer, Replies replies) {
        if (!withLongMessages().isEmpty()) {
            answer.add(replies.pullRows());
        }
        return answer;
    }

    /** Asks a peer for the whole state of objects of which many messages are kept. */
    Response askFor(ReplicaId peer, Replies replies) {
        Message.AnswerId answer = new Message.AnswerId(peer, 0);
        return Response.replying(withLongMessages().stream()
                .map(name -> replies.rangePull(new Message.Range(answer, name, name + '\0', VersionVector.empty())))
                .toList());
    }

    /** Takes back what was stored of an object that could not be read. */
    public void restore(Kept stored) {
        ObjectEntry<?, ?, ?> present = state.find(stored.name()).orElse(null);
        UnreadableEntry entry = present instanceof UnreadableEntry kept
                ? kept
                : prepare(stored.name(), stored.type(), new MutableCausalContext(), types.unknown(stored.type()));
        entry.restore(state.codec().decode(MessageFormat.INSTANCE, stored.message()));
        if (present == null) {
            entry.clock().addAll(CausalContext.of(stored.clock()));
            state.add(entry);
            state.reindex(entry, VersionVector.empty());
        }
    }

    /** Reads what can be read of all that was stored, and names the rest. */
    public void restored() {
        readAll();
        state.unreadable().values().forEach(this::log);
    }

    /** Notes a type that is used here. Returns whether objects may be readable because of that. */
    public boolean isNewTo(CrdtType<?, ?, ?> type) {
        return types.add(type) && !state.unreadable().isEmpty();
    }

    /** Reads all objects that can be read now. */
    public void readAll() {
        List.copyOf(state.unreadable().values()).forEach(this::readAgain);
    }

    /** The object, readable if that is possible by now. */
    public ObjectEntry<?, ?, ?> read(ObjectEntry<?, ?, ?> entry) {
        if (entry instanceof UnreadableEntry unreadable) {
            readAgain(unreadable);
            return state.find(entry.name()).orElse(entry);
        }
        return entry;
    }

    /* not twice for the same reason */
    private void readAgain(UnreadableEntry entry) {
        CrdtType<?, ?, ?> type = types.get(entry.type().name());
        if (type == null || !entry.beginReading()) {
            return;
        }
        try {
            read(entry, type);
        } catch (CrdtException reason) {
            entry.because(reason);
        }
    }

    private <T extends Crdt<D, C>, D extends Delta<D>, C> void read(UnreadableEntry entry, CrdtType<T, D, C> type) {
        Reading<T, D, C> reading = new Reading<>(entry, type);
        entry.messages().all().forEach(reading::decode);
        reading.checkComplete();
        reading.apply();
    }

    /** While an object is put together, nothing counts as seen but what is on it, and what the senders of its messages had seen. */
    private static final class Assembled extends ObjectContext {

        private @Nullable VersionVector sendersSaw = VersionVector.empty();

        Assembled(ReplicaState state) {
            super(state, new MutableCausalContext());
        }

        @Override
        public DotCover seen() {
            VersionVector only = sendersSaw;
            return only == null ? super.seen() : only.or(context());
        }

        void seeAlso(VersionVector version) {
            sendersSaw = sendersSaw == null ? version : sendersSaw.join(version);
        }

        void complete() {
            if (sendersSaw != null) {
                raiseFloor(sendersSaw);
            }
            sendersSaw = null;
        }
    }

    /** Puts an object together from messages: all are decoded before the first is applied. */
    private final class Reading<T extends Crdt<D, C>, D extends Delta<D>, C> {

        private final UnreadableEntry unreadable;
        private final KeptMessages messages;
        private final Assembled context = new Assembled(state);
        private final ObjectEntry<T, D, C> entry;
        private final List<Runnable> steps = new ArrayList<>();
        private CausalContext needed = CausalContext.empty();
        private HybridTimestamp latest = HybridTimestamp.ZERO;

        Reading(UnreadableEntry unreadable, CrdtType<T, D, C> type) {
            this.unreadable = unreadable;
            this.messages = unreadable.messages();
            this.entry = ObjectEntry.of(unreadable.name(), type, context, state.batchLimits());
        }

        void decode(Message message) {
            HybridTimestamp limit = state.clock().latestAcceptable();
            if (message instanceof Message.Fresh event) {
                D delta = noted(entry.decodeDelta(messages.partOf(event).row(), state.codec(), limit));
                needed = needed.join(entry.contextOf(delta));
                steps.add(() -> entry.joinDelta(delta));
                return;
            }
            VersionVector senderSaw = messages.seenBy(message);
            if (message instanceof Message.Rows rows) {
                Message.Row row = rows.rows().get(0);
                D content = decode(row, messages.contentsOf(rows), limit);
                steps.add(() -> entry.join(row, content, senderSaw));
            } else {
                steps.add(() -> entry.joinAbsence(senderSaw));
            }
            steps.add(() -> context.seeAlso(senderSaw));
        }

        private D decode(Message.Row row, List<byte[]> contents, HybridTimestamp limit) {
            if (contents.size() == 1) {
                return noted(entry.decode(row, state.codec(), limit));
            }
            Assembly<D> assembly = Assembly.of(entry.name(), entry.type(), state.secret());
            for (byte[] content : contents) {
                assembly.add(noted(entry.decode(WholeRow.withContent(row, content), state.codec(), limit)));
            }
            return assembly.whole(row.clock());
        }

        private D noted(Decoded<D> decoded) {
            latest = decoded.latestTimestamp().compareTo(latest) > 0 ? decoded.latestTimestamp() : latest;
            return decoded.value();
        }

        /** Refuses an object if something has not come on which an event builds. */
        void checkComplete() {
            for (ReplicaId origin : needed.origins()) {
                long known = Math.max(
                        state.received().contiguous(origin), unreadable.clock().contiguous(origin));
                if (needed.max(origin) > known) {
                    throw new IncompatibleTypeException("it builds on event " + needed.max(origin) + " of replica "
                            + origin + ", which has not come yet: it can be read when that is here");
                }
            }
        }

        void apply() {
            LateTimes.note(state.clock(), entry, latest);
            state.observe(entry);
            steps.forEach(Runnable::run);
            entry.clock().addAll(unreadable.clock().snapshot());
            context.complete();
            state.replace(unreadable, entry);
        }
    }
}
