// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DeviceEdit.Purpose;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.causality.ReissuedNames;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.op.OperationLog;
import org.crdt4j.op.OperationLog.Logged;
import org.crdt4j.op.OperationObject;
import org.crdt4j.op.SequenceOperations;
import org.crdt4j.replica.message.Message;
import org.crdt4j.sequence.SequenceOperation;
import org.crdt4j.spaces.replica.upload.EventWatch;
import org.jspecify.annotations.Nullable;

/**
 * An operation-based object. The operations of each author have numbers without gaps, so they are numbered again, and so are the dots in them.
 *
 * <p>An operation of a built-in type needs only the operations that it names. One of another type needs all earlier ones. No operation goes
 * ahead of an earlier one that is held back, since the two would then count as concurrent. Their times say which is earlier, because work that
 * returns after a revocation follows newer entries in the log.
 */
final class OperationsReplay<O, S extends Delta<S>> implements ObjectReplay {

    /* stands for the author while the dots inside an operation are renamed */
    private static final Dot ANY = new Dot(ReplicaId.of(0), 1);

    private final String name;
    private final CrdtType<?, OperationLog<O, S>, ?> type;
    private final boolean isBuiltin;
    private final Codec codec;
    private final List<Generation> generations = new ArrayList<>();

    /** Creates the replay on an object as the server has it, which is not changed. */
    OperationsReplay(
            String name,
            CrdtType<?, OperationLog<O, S>, ?> type,
            boolean isBuiltin,
            OperationObject<?, ?, ?, ?> atServer,
            Codec codec) {
        this.name = name;
        this.type = type;
        this.isBuiltin = isBuiltin;
        this.codec = codec;
        Generation first = new Generation(atServer.generation(), atServer.delivered());
        if (atServer.object() instanceof SequenceOperations<?, ?> sequence) {
            Causal<?> state = sequence.state();
            state.context()
                    .origins()
                    .forEach(origin -> first.count(origin, state.context().max(origin)));
        }
        generations.add(first);
    }

    /** The event of an edit that has created a key, and the time of that operation. */
    private record Creator(Dot event, HybridTimestamp time) {}

    /** The operations between two deletions of the object. */
    private final class Generation {

        final long number;
        final VersionVector atServer;
        final ReissuedNames names = new ReissuedNames(false);

        /* the last number of the operations, and of the elements of a text or list, of each author: as made, and as issued */
        final Map<ReplicaId, Long> madeCounts = new HashMap<>();
        final Map<ReplicaId, Long> counts = new HashMap<>();

        /* what the operations so far have followed, and the numbers of the issued operations of each author by their times */
        VersionVector past = VersionVector.empty();
        final Map<ReplicaId, NavigableMap<HybridTimestamp, Long>> issued = new HashMap<>();

        /* the dots of the edits that are left out, and these edits by the first dot of each range */
        final MutableCausalContext absent = new MutableCausalContext();
        final NavigableMap<Dot, OperationsEdit> makers = new TreeMap<>();
        final List<OperationsEdit> leftOut = new ArrayList<>();

        /* these edits, by the keys that they have created */
        final Map<Object, List<Creator>> creators = new HashMap<>();

        /* the operations of the server and of the edits so far, and the last base that has added to them */
        final MutableCausalContext known;
        VersionVector addedBase = VersionVector.empty();

        /* the events of the edits that are left out and that all later ones need, for each author by their times */
        final Map<ReplicaId, NavigableMap<HybridTimestamp, Dot>> barriers = new LinkedHashMap<>();

        /* the event of the edit that ends this generation */
        @Nullable
        Dot deletion;

        Generation(long number, VersionVector atServer) {
            this.number = number;
            this.atServer = atServer;
            known = new MutableCausalContext(CausalContext.of(atServer));
            atServer.forEach(this::count);
        }

        /* Notes the operations of an edit, and returns whether it may add any. All parts of a divided base name the same operations. */
        boolean add(OperationLog<O, S> log) {
            VersionVector base = log.base().delivered();
            CausalContext contents = log.contents();
            boolean isNew = !known.snapshot().covers(contents);
            known.addAll(contents);
            if (isNew && !base.isEmpty()) {
                addedBase = base;
            }
            return isNew || (!base.isEmpty() && base.equals(addedBase));
        }

        void count(ReplicaId author, long last) {
            madeCounts.put(author, last);
            counts.put(author, last);
        }

        void keep(List<Logged<O>> operations) {
            for (Logged<O> logged : operations) {
                Dot dot = logged.operation().dot();
                issued.computeIfAbsent(dot.replica(), any -> new TreeMap<>())
                        .put(logged.operation().time(), dot.counter());
            }
        }

        /* Receivers take operations in the order of their times. So none may follow a later one, which another program may have made. */
        VersionVector issuedBefore(HybridTimestamp time) {
            Map<ReplicaId, Long> last = new HashMap<>();
            issued.forEach((author, byTime) -> Optional.ofNullable(byTime.lowerEntry(time))
                    .ifPresent(entry -> last.put(author, entry.getValue())));
            return VersionVector.copyOf(last);
        }
    }

    private Generation latest() {
        return generations.get(generations.size() - 1);
    }

    @Override
    public Edit take(CausalContext events, Message.Part part) {
        OperationLog<O, S> log = codec.decode(type.format(), part.row().content());
        boolean deletes = log.generation() > latest().number;
        Dot event = new Dot(events.origin(0), part.last());
        if (deletes) {
            latest().deletion = event;
            generations.add(new Generation(log.generation(), VersionVector.empty()));
        }
        boolean isVoid = log.generation() < latest().number; // another replica has deleted the object
        Generation generation = isVoid ? new Generation(log.generation(), VersionVector.empty()) : latest();
        return new OperationsEdit(event, part, log, generation, deletes);
    }

    @Override
    public void beginPiece() {}

    private static int elementsOf(Object operation) {
        if (!(operation instanceof SequenceOperation.Insert insert)) {
            return 0;
        }
        return insert.inserted() instanceof String text ? text.length() : ((List<?>) insert.inserted()).size();
    }

    private final class OperationsEdit implements Edit {

        private final Dot event;
        private final Message.Part part;
        private final OperationLog<O, S> log;
        private final Generation generation;
        private final boolean deletes;
        private final boolean isRepetition;
        private boolean isWhole;

        /* for each operation: what it has followed, and the number of elements that its author had inserted */
        private final List<VersionVector> pasts = new ArrayList<>();
        private final List<Long> elementsBefore = new ArrayList<>();
        private final MutableCausalContext dots = new MutableCausalContext();

        OperationsEdit(Dot event, Message.Part part, OperationLog<O, S> log, Generation generation, boolean deletes) {
            this.event = event;
            this.part = part;
            this.log = log;
            this.generation = generation;
            this.deletes = deletes;
            isRepetition = !generation.add(log) && !deletes;
            for (Logged<O> logged : log.operations()) {
                Dot dot = logged.operation().dot();
                ReplicaId author = SequenceOperation.author(dot.replica());
                long before = generation.madeCounts.getOrDefault(author, 0L);
                int elements = elementsOf(logged.operation().operation());
                generation.past =
                        generation.past.join(logged.operation().dependencies()).with(dot.replica(), dot.counter());
                generation.madeCounts.put(author, before + elements);
                pasts.add(generation.past);
                elementsBefore.add(before);
                dots.add(dot.replica(), dot.counter());
                if (elements > 0) {
                    dots.addInterval(author, before + 1, before + elements);
                }
            }
        }

        @Override
        public Issued issue(Lane lane) {
            boolean isPlain = log.base().delivered().isEmpty()
                    && log.operations().stream()
                            .allMatch(each -> each.operation().dot().replica().equals(event.replica()));
            if (lane.purpose == Purpose.HOLD_BACK && generation != latest() && !isWhole) {
                return new Issued(null, List.of(), true, true, () -> {});
            } else if (lane.keepsNumbers && generation.leftOut.isEmpty()) {
                return Issued.asMade(part, lane, List.of(), true, this::keepAsMade);
            } else if (lane.purpose == Purpose.SET_ASIDE && isRepetition && !isPlain) {
                /* An upload of a state has repeated the whole object, which is no work of the user. */
                Message.Row empty =
                        Message.Row.ofDelta(name, type, codec.plain().encode(type.format(), type.bottom()));
                return Issued.asMade(
                        new Message.Part(part.previous(), part.last(), empty), lane, List.of(), true, () -> {});
            }
            Attempt attempt = new Attempt(this, lane);
            try {
                if (isPlain) {
                    return attempt.issue();
                }
            } catch (CorruptDataException notRenamed) {
                // The operation has dots in a form that a renaming does not keep.
            }
            return Issued.asMade(
                    part,
                    lane,
                    generation.leftOut.stream().map(each -> each.event).toList(),
                    false,
                    () -> {});
        }

        /* The times of one author have to rise. */
        @Override
        public boolean canFollow(Lane lane) {
            NavigableMap<HybridTimestamp, Long> issued = generation.issued.get(lane.author);
            return issued == null || times().allMatch(time -> issued.ceilingKey(time) == null);
        }

        @Override
        public void keepWhole() {
            isWhole = true;
        }

        @Override
        public List<Dot> removers() {
            return generation.deletion == null ? List.of() : List.of(generation.deletion);
        }

        private void keepAsMade() {
            dots.snapshot().forEachInterval((author, first, last) -> {
                generation.counts.merge(author, last, Math::max);
                generation.names.put(new Dot(author, first), new Dot(author, first), last - first + 1);
            });
            generation.keep(log.operations());
        }

        @Override
        public void leaveOut(boolean isHeldBack) {
            generation.leftOut.add(this);
            for (Logged<O> logged : log.operations()) {
                if (logged.operation().operation() instanceof Reissuable.Operation<?> operation) {
                    operation
                            .createdKeys()
                            .forEach(key -> generation
                                    .creators
                                    .computeIfAbsent(key, any -> new ArrayList<>())
                                    .add(new Creator(event, logged.operation().time())));
                }
            }
            generation.absent.addAll(dots.snapshot());
            dots.snapshot()
                    .forEachInterval((author, first, last) -> generation.makers.put(new Dot(author, first), this));
            if (isHeldBack || deletes || !isBuiltin) {
                becomeBarrier();
            }
        }

        /* A deletion and a base have no time, and precede all operations. */
        private void becomeBarrier() {
            HybridTimestamp start = deletes || !log.base().delivered().isEmpty()
                    ? HybridTimestamp.ZERO
                    : times().min(Comparator.naturalOrder()).orElse(HybridTimestamp.ZERO);
            NavigableMap<HybridTimestamp, Dot> byTime =
                    generation.barriers.computeIfAbsent(event.replica(), any -> new TreeMap<>());
            byTime.tailMap(start).clear();
            byTime.put(start, event);
        }

        /* Returns the last barrier of each author that this edit may have followed. */
        private List<Dot> earlierBarriers() {
            HybridTimestamp end = times().max(Comparator.naturalOrder()).orElse(HybridTimestamp.ZERO);
            List<Dot> found = new ArrayList<>();
            for (NavigableMap<HybridTimestamp, Dot> byTime : generation.barriers.values()) {
                Optional.ofNullable(byTime.floorEntry(end)).ifPresent(entry -> found.add(entry.getValue()));
            }
            return found;
        }

        private Stream<HybridTimestamp> times() {
            return log.operations().stream().map(logged -> logged.operation().time());
        }
    }

    /** The operations of one edit under new numbers. */
    private final class Attempt {

        private final OperationsEdit edit;
        private final Generation generation;
        private final Lane lane;
        private final List<Dot> needed = new ArrayList<>();
        private final ReplicaId writer;
        private long operations;
        private long elements;
        private HybridTimestamp time;

        Attempt(OperationsEdit edit, Lane lane) {
            this.edit = edit;
            this.lane = lane;
            generation = edit.generation;
            writer = SequenceOperation.author(lane.author);
            operations = generation.counts.getOrDefault(lane.author, 0L);
            elements = generation.counts.getOrDefault(writer, 0L);
            NavigableMap<HybridTimestamp, Long> earlier = generation.issued.get(lane.author);
            time = earlier == null ? HybridTimestamp.ZERO : earlier.lastKey();
        }

        Issued issue() {
            long before = lane.last();
            needed.addAll(edit.earlierBarriers());
            List<Logged<O>> copies = new ArrayList<>();
            for (int index = 0; index < edit.log.operations().size(); index++) {
                copies.add(copy(index));
            }
            byte[] content = codec.plain().encode(type.format(), edit.log.with(copies));
            Message.Part part = new Message.Part(
                    edit.part.previous(), lane.endOf(edit.part, before), Message.Row.ofDelta(name, type, content));
            return new Issued(part, needed, true, false, () -> {
                generation.counts.put(lane.author, operations);
                generation.counts.put(writer, elements);
                generation.keep(copies);
            });
        }

        private Logged<O> copy(int index) {
            Logged<O> old = edit.log.operations().get(index);
            O operation = renamed(old.operation());
            Dot dot = new Dot(lane.author, ++operations);
            generation.names.put(old.operation().dot(), dot, 1);
            int count = elementsOf(operation);
            if (count > 0) {
                Dot first = new Dot(SequenceOperation.author(edit.event.replica()), edit.elementsBefore.get(index) + 1);
                generation.names.put(first, new Dot(writer, elements + 1), count);
                elements += count;
            }
            time = old.operation().time().max(time.next());
            Map<ReplicaId, Long> follows = new HashMap<>();
            /* Work that is set aside is only read, and its reader skips all that it follows. */
            VersionVector past = edit.pasts.get(index);
            (lane.purpose == Purpose.SET_ASIDE
                            ? past
                            : past.meet(generation.atServer).join(generation.issuedBefore(time)))
                    .forEach(follows::put);
            follows.remove(lane.author);
            return new Logged<>(
                    lane.keepsNumbers ? old.event() : lane.next(1),
                    new Tagged<>(operation, dot, VersionVector.copyOf(follows), time));
        }

        @SuppressWarnings("unchecked") // an operation is renamed to one of its own type
        private O renamed(Tagged<O> tagged) {
            if (tagged.operation() instanceof Reissuable.Operation<?> known) {
                Reissuable.Operation<O> operation = (Reissuable.Operation<O>) known;
                operation.neededKeys().stream()
                        .flatMap(key -> generation.creators.getOrDefault(key, List.of()).stream())
                        .filter(creator -> creator.time().compareTo(tagged.time()) <= 0)
                        .forEach(creator -> needed.add(creator.event()));
                /* What is held back has its new names by now, since no operation goes ahead of it. */
                return operation.renamed(dots -> generation.names.of(
                        lane.purpose == Purpose.SEND ? dots.minus(generation.absent.snapshot()) : dots));
            }
            Logged<O> alone =
                    new Logged<>(ANY, new Tagged<>(tagged.operation(), ANY, VersionVector.empty(), tagged.time()));
            UnaryOperator<Dot> single = this::renamed;
            WireFormat<OperationLog<O, S>> renaming =
                    EventWatch.renaming(type.format(), this::checkKeepsItsNumbers, single);
            return codec.decode(renaming, codec.plain().encode(type.format(), edit.log.with(List.of(alone))))
                    .operations()
                    .get(0)
                    .operation()
                    .operation();
        }

        private Dot renamed(Dot dot) {
            Map.Entry<Dot, OperationsEdit> maker =
                    generation.absent.covers(dot) ? generation.makers.floorEntry(dot) : null;
            if (maker != null) {
                needed.add(maker.getValue().event);
            }
            return generation.names.of(dot);
        }

        private void checkKeepsItsNumbers(ReplicaId origin) {
            if (generation.past.get(origin) > generation.atServer.get(origin)) {
                throw new CorruptDataException("an operation names a range of dots that get other numbers");
            }
        }
    }
}
