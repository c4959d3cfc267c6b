// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.objects;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.op.OperationObject;
import org.crdt4j.replica.message.AtomicEvents;
import org.crdt4j.replica.message.BatchLimits;
import org.crdt4j.replica.message.Fingerprint;
import org.crdt4j.replica.message.Message;

/** The state of a replica: its objects, the received events, and the change index. Guarded by the replica's lock, except for {@link #find} and {@link #prepare}. */
public final class ReplicaState {

    /* received: the numbers of all events that are reflected here; its part without gaps is the version. Invariants:
     * I1 version[o] >= n: every event of o up to n is reflected on every object.
     * I2 per object and origin, what is reflected is a prefix (the object's clock).
     * I3 each event between floor and version is indexed, or superseded by a later event on its object.
     * I4 version covers a retirement: it covers all that this one says was there of the retired replica. */

    private static final int ANSWER_BITS = 32;

    private final Codec codec;
    private final HybridClock clock;
    private final LongSupplier ticker;
    private final SyncRules rules;
    private final BatchLimits batchLimits;
    private final long secret;

    private final ObjectsByName objects = new ObjectsByName();

    /* the objects that cannot be read here; isEmpty is called without the lock */
    private final Map<String, UnreadableEntry> unreadable = new ConcurrentSkipListMap<>();

    private final Visibility visibility;
    private final List<OperationObject<?, ?, ?, ?>> operationBased = new ArrayList<>();
    private final ChangeIndex index = new ChangeIndex();
    private final AtomicEvents atomicEvents = new AtomicEvents(AtomicEvents.MAX_EVENTS);
    private final RecentEvents recentEvents;
    private final EarlyEvents earlyEvents = new EarlyEvents();
    private final Retirements retirements = new Retirements();
    private final Received received = new Received(retirements);

    /* the origins of events that may be reflected on an object but are beyond the version */
    private final Set<ReplicaId> ahead = new HashSet<>();

    private final Consumer<ObjectEntry<?, ?, ?>> created;
    private VersionVector floor = VersionVector.empty();

    private final UnencodableObjects withheld = new UnencodableObjects();
    private final Assemblies assemblies;

    /* read without the lock */
    private volatile ReplicaId id;

    private long lastEvent;
    private long openings;
    private long answersMade;
    private boolean updating;
    public final ValueChecks valueChecks = new ValueChecks();
    private final EmptyObjects emptyObjects = new EmptyObjects();
    private final VisibleContent visible;
    public final UnconfirmedEvents unconfirmed = new UnconfirmedEvents(this);

    public ReplicaState(
            ReplicaId id,
            Codec codec,
            HybridClock clock,
            LongSupplier ticker,
            SyncRules rules,
            BatchLimits batchLimits,
            long secret,
            Consumer<ObjectEntry<?, ?, ?>> created) {
        this.id = id;
        this.codec = codec;
        this.clock = clock;
        this.ticker = ticker;
        this.rules = rules;
        this.visibility = new Visibility(rules);
        this.batchLimits = batchLimits;
        this.recentEvents = new RecentEvents(batchLimits.recentEvents());
        this.assemblies = new Assemblies(batchLimits, secret);
        this.secret = secret;
        this.visible = new VisibleContent(secret, emptyObjects::changed);
        this.created = created;
    }

    public ReplicaId id() {
        return id;
    }

    public long secret() {
        return secret;
    }

    public Codec codec() {
        return codec;
    }

    public HybridClock clock() {
        return clock;
    }

    public long monotonicNanos() {
        return ticker.getAsLong();
    }

    public SyncRules rules() {
        return rules;
    }

    public BatchLimits batchLimits() {
        return batchLimits;
    }

    public Visibility visibility() {
        return visibility;
    }

    public ChangeIndex index() {
        return index;
    }

    public AtomicEvents atomicEvents() {
        return atomicEvents;
    }

    public RecentEvents recentEvents() {
        return recentEvents;
    }

    public EarlyEvents earlyEvents() {
        return earlyEvents;
    }

    public Received received() {
        return received;
    }

    public VersionVector version() {
        return received.version();
    }

    /** Returns the objects that could not be sent or stored. */
    public UnencodableObjects withheld() {
        return withheld;
    }

    /** Returns the rows of which some pieces have arrived. */
    public Assemblies assemblies() {
        return assemblies;
    }

    public VersionVector floor() {
        return floor;
    }

    public Retirements retirements() {
        return retirements;
    }

    /** Returns the version for peers, without the entries that follow from the others. */
    public VersionVector shortVersion() {
        return received.shortVersion();
    }

    public void raiseFloor(VersionVector newFloor) {
        floor = newFloor;
    }

    public long lastEvent() {
        return lastEvent;
    }

    /** Whether the calling thread is inside an update. */
    public boolean isUpdating() {
        return updating;
    }

    public void setUpdating(boolean isUpdating) {
        updating = isUpdating;
    }

    /** Returns the data to store in addition to the objects. */
    public Message.Mark mark() {
        return new Message.Mark(openings, lastEvent, received.snapshot(), floor);
    }

    public void restore(Message.Mark mark) {
        openings = Math.max(openings, mark.openings());
        received.addAll(mark.received());
        floor = floor.join(mark.floor());
        restoreLastEvent(mark.lastEvent());
    }

    /** Records a new opening, so that its answers are not confused with those of the previous one. */
    public void reopen() {
        openings++;
    }

    /** Records how many replicas have used this identity before, for the same reason. */
    public void beginLife(long livesBefore) {
        openings = livesBefore;
    }

    /** Returns a unique id for an answer. */
    public Message.AnswerId nextAnswer() {
        return new Message.AnswerId(id, (openings << ANSWER_BITS) + ++answersMade);
    }

    public void restoreLastEvent(long event) {
        lastEvent = Math.max(lastEvent, event);
        received.fill(id, lastEvent);
    }

    public Optional<ObjectEntry<?, ?, ?>> find(String name) {
        return Optional.ofNullable(objects.get(name));
    }

    /** Passes on the objects with visible content. */
    public void forEachVisible(Consumer<ObjectEntry<?, ?, ?>> action) {
        startingWith("").filter(ObjectEntry::isVisible).forEach(action);
    }

    public boolean contains(ObjectEntry<?, ?, ?> entry) {
        return entry.isIndexed;
    }

    /** Whether the given events are reflected on an object. */
    public boolean reflects(ObjectEntry<?, ?, ?> entry, CausalContext events) {
        return events.isEmpty()
                || received.covers(events)
                || received.snapshot().join(entry.clock().snapshot()).covers(events);
    }

    /** Returns all objects by name. */
    public ObjectsByName objects() {
        return objects;
    }

    /** Returns the application's objects with a name prefix, sorted, including invisible ones. */
    public Stream<ObjectEntry<?, ?, ?>> startingWith(String prefix) {
        visibleFingerprint();
        return objects.startingWith(prefix);
    }

    /** Creates an object that is not added to this replica yet. */
    public <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectEntry<T, D, C> prepare(
            String name, CrdtType<T, D, C> type) {
        return ObjectEntry.of(name, type, new ObjectContext(this, new MutableCausalContext()));
    }

    /** Returns a copy of an object that is not part of this replica, but takes event numbers from it. */
    public <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectEntry<T, D, C> copy(ObjectEntry<T, D, C> entry) {
        return entry.copy(ObjectContext.copyOf(this, entry));
    }

    /** Closes an object to readers, and adds it if it is new. */
    public void add(ObjectEntry<?, ?, ?> entry) {
        visibility.close(entry);
        if (!entry.isIndexed && objects.get(entry.name()) == null) {
            takeIn(entry);
        }
    }

    private void takeIn(ObjectEntry<?, ?, ?> entry) {
        objects.put(entry);
        entry.operations().ifPresent(operationBased::add);
        if (entry instanceof UnreadableEntry kept) {
            unreadable.put(kept.name(), kept);
        }
        created.accept(entry);
    }

    /** Observes the changes of an object, if there is a listener for its name. */
    public void observe(ObjectEntry<?, ?, ?> entry) {
        created.accept(entry);
    }

    /** Replaces an object with another representation of it that has the same clock. */
    public void replace(ObjectEntry<?, ?, ?> before, ObjectEntry<?, ?, ?> after) {
        forget(before);
        visible.forget(before);
        takeIn(after);
        after.clock().vector().forEach((origin, event) -> index.move(origin, 0, event, after));
        changed(after);
    }

    private void forget(ObjectEntry<?, ?, ?> entry) {
        emptyObjects.forget(entry);
        entry.operations().ifPresent(operationBased::remove);
        if (entry instanceof UnreadableEntry kept) {
            unreadable.remove(kept.name());
        }
    }

    /** Returns the objects that cannot be read here, by name. */
    public Map<String, UnreadableEntry> unreadable() {
        return unreadable;
    }

    /** Switches to another identity; the events of the previous one stay unchanged. */
    public void become(ReplicaId next, long lastEventOfIt) {
        unconfirmed.end();
        id = next;
        lastEvent = lastEventOfIt;
        operationBased.clear();
        for (ObjectEntry<?, ?, ?> entry : objects.all()) {
            visibility.close(entry);
            entry.renew(new ObjectContext(this, entry.clock()));
            entry.operations().ifPresent(operationBased::add);
            created.accept(entry);
        }
        visibility.publish();
    }

    /** Allocates an event number for a change that has created no dot. */
    public long nextEvent() {
        lastEvent = Math.addExact(lastEvent, 1);
        return lastEvent;
    }

    /** Allocates event numbers for a mutator of an object; returns the first. */
    long nextEvents(MutableCausalContext objectClock, int count) {
        if (!updating) {
            throw new IllegalStateException(
                    "an object can only be read here: change it by a handle's methods, or within its update(...)");
        }
        lastEvent = Math.addExact(lastEvent, count);
        objectClock.fill(id, lastEvent);
        return lastEvent - count + 1;
    }

    /** Releases event numbers that were never published. */
    public void forgetEventsAfter(long event) {
        lastEvent = event;
    }

    /** Completes a local event. */
    public <T extends Crdt<D, C>, D extends Delta<D>, C> void recordLocal(
            ObjectEntry<T, D, C> entry, D delta, long eventBefore, long clockBefore) {
        if (lastEvent == eventBefore) {
            entry.clock().fill(id, ++lastEvent);
        }
        add(entry);
        received.fill(id, lastEvent);
        changed(entry);
        reindex(entry, id, clockBefore);
        entry.noteRemovals(delta, id, lastEvent);
    }

    /** Joins the part of a pushed event on one object. The caller has checked that its predecessor is reflected. */
    public <T extends Crdt<D, C>, D extends Delta<D>, C> void join(
            ObjectEntry<T, D, C> entry, D delta, ReplicaId origin, long event) {
        CausalContext context = entry.contextOf(delta);
        boolean isOfOne = context.isOnlyOf(origin);
        long before = entry.clock().contiguous(origin);
        VersionVector clockBefore =
                isOfOne ? VersionVector.empty() : entry.clock().vector();
        add(entry);
        entry.joinContent(delta);
        entry.clock().fill(origin, event);
        entry.clock().addAll(context);
        if (isOfOne) {
            changed(entry);
            reindex(entry, origin, before);
        } else {
            context.origins().forEach(seen -> entry.clock().fill(seen, context.max(seen)));
            reindex(entry, clockBefore);
        }
        entry.noteRemovals(delta, origin, event);
    }

    /** Updates the change index after an object's clock has grown. */
    public void reindex(ObjectEntry<?, ?, ?> entry, VersionVector clockBefore) {
        changed(entry);
        entry.clock().vector().forEach((origin, event) -> reindex(entry, origin, clockBefore.get(origin)));
    }

    private void reindex(ObjectEntry<?, ?, ?> entry, ReplicaId origin, long before) {
        long event = entry.clock().contiguous(origin);
        if (event > before) {
            index.move(origin, before, event, entry);
            if (event > received.contiguous(origin)) {
                ahead.add(origin);
            }
        }
    }

    /** Drops the objects that are complete here and have been empty long enough; returns their number. Visits only empty ones. */
    public int collect(long nowMillis, long retentionMillis) {
        visibleFingerprint();
        List<ObjectEntry<?, ?, ?>> dropped = emptyObjects.emptyFor(retentionMillis, nowMillis).stream()
                .filter(entry -> received.covers(entry.clock().snapshot())
                        && entry.floor().isEmpty())
                .toList();
        for (ObjectEntry<?, ?, ?> entry : dropped) {
            unconfirmed.dropped(entry);
            forget(entry);
            objects.remove(entry);
            VersionVector last = entry.clock().vector();
            last.forEach(index::remove);
            floor = floor.join(last);
        }
        return dropped.size();
    }

    /** Returns the operation-based objects; they are never dropped. */
    public List<OperationObject<?, ?, ?, ?>> operationBased() {
        return operationBased;
    }

    /** Returns the fingerprint of all visible content: equal at equal versions, regardless of compaction and dropped objects. */
    public Fingerprint visibleFingerprint() {
        return visible.fingerprint();
    }

    /** Returns the fingerprint of the encoded content of a range of names. Takes as long as encoding it. */
    public Fingerprint contentFingerprint(String low, String high) {
        Fingerprint sum = Fingerprint.ZERO;
        for (ObjectEntry<?, ?, ?> entry : objects.between(low, high)) {
            if (entry.isUsed()) {
                byte[] content = entry.row(VersionVector.empty(), codec).content();
                sum = sum.plus(Fingerprint.of(secret, Fingerprint.hashName(entry.name()), content));
            }
        }
        return sum;
    }

    /** Sets the fingerprint of an object that has just arrived, so that it need not be computed. */
    public void count(ObjectEntry<?, ?, ?> entry, Fingerprint fingerprint) {
        visible.count(entry, fingerprint);
    }

    /** Compacts an object, possibly to nothing, see {@link Crdt#compact}. */
    public <T extends Crdt<D, C>, D extends Delta<D>, C> void compact(
            ObjectEntry<T, D, C> entry, VersionVector stable) {
        entry.compact(stable);
        emptyObjects.compacted(entry);
    }

    /** Returns the fingerprint of the visible content and the clocks in a range. If it equals the peer's, nothing has to be sent. */
    public Fingerprint rangeFingerprint(String low, String high) {
        return objects.between(low, high).stream()
                .map(entry -> entry.fingerprint(secret))
                .reduce(Fingerprint.ZERO, Fingerprint::plus);
    }

    /** Must be called after every change of an object. */
    public void changed(ObjectEntry<?, ?, ?> entry) {
        visible.changed(entry);
        if (entry.isInternal
                && entry.name().equals(Retirements.OBJECT)
                && entry.hold(Crdt::value) instanceof Collection<?> elements) {
            retirements.read(elements);
        }
    }

    /**
     * Whether the visible content can be compared: all objects are readable, and none reflects events beyond the version, as it does after
     * an early event or an incomplete answer.
     */
    public boolean isSettled() {
        ahead.removeIf(origin -> index.last(origin) <= received.contiguous(origin));
        return unreadable.isEmpty()
                && !received.hasGaps()
                && ahead.isEmpty()
                && received.emptiedBy().isEmpty();
    }
}
