// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.log;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.JoinScope;
import org.crdt4j.causality.Reissue;
import org.crdt4j.causality.Retiming;
import org.crdt4j.crdt.LogEntry;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.jspecify.annotations.Nullable;

/**
 * The dot store of logs: an entry for each dot. Immutable, except that its owner may edit it in place.
 *
 * <p>The join keeps an entry that both sides have, and an entry that one side has and the other has not seen. It removes an entry that one
 * side has seen and no longer has. A <b>partial</b> store, such as that of an append, contains every event of the log that its context
 * covers; joining it costs O(its own entries). Any other store describes all events, and joining it costs O(both).
 *
 * @param <E> the logged items
 */
public final class LogStore<E> implements DotStore<LogStore<E>> {

    /* `entries` is written only through edit(), that is, by the owner.
     *
     * A removed parent must not delay its children. So every join removes a parent from its children as soon as it is known to be removed:
     * covered by either context and absent from the joined store. The parents of an entry are therefore those that its author wrote, except
     * those that are in the context and not in the store. This depends only on contexts and dots, which makes the join a lattice join. (If
     * two versions of an entry differ, their common parents are kept.) Only joining a store that is not partial can reveal that the parent
     * of an existing entry was removed: a partial store contains everything that its context covers. */

    private static final LogStore<?> EMPTY = new LogStore<>(Map.of(), false, null);

    private final Map<Dot, LogEntry<E>> entries;
    private final boolean partial;
    private final @Nullable Owner owner;

    private LogStore(Map<Dot, LogEntry<E>> entries, boolean partial, @Nullable Owner owner) {
        this.entries = entries;
        this.partial = partial;
        this.owner = owner;
    }

    /** The result of a join: the store, the added entries, and whether any entry was removed or lost a parent. */
    record Merge<E>(LogStore<E> store, List<LogEntry<E>> added, boolean isMoreThanAdded) {}

    /**
     * Returns the empty store.
     *
     * @param <E> the logged items
     * @return the empty store
     */
    @SuppressWarnings("unchecked")
    public static <E> LogStore<E> empty() {
        return (LogStore<E>) EMPTY;
    }

    /**
     * Returns the store of a delta with one event.
     *
     * @param <E> the logged items
     * @param entry the event
     * @return the partial store
     */
    public static <E> LogStore<E> of(LogEntry<E> entry) {
        return new LogStore<>(Map.of(entry.dot(), entry), true, null);
    }

    /**
     * Returns the entry of an event.
     *
     * @param dot the event
     * @return its entry, null if it is absent
     */
    public @Nullable LogEntry<E> get(Dot dot) {
        return entries.get(dot);
    }

    /**
     * Returns the entries.
     *
     * @return a read-only live view, in no particular order
     */
    public Collection<LogEntry<E>> entries() {
        return Collections.unmodifiableCollection(entries.values());
    }

    /**
     * Returns the number of entries.
     *
     * @return how many there are
     */
    public int size() {
        return entries.size();
    }

    /**
     * Returns the event of a delta with one event.
     *
     * @return the dot of the only entry
     * @throws IllegalStateException if there is not exactly one
     */
    public Dot onlyDot() {
        if (entries.size() != 1) {
            throw new IllegalStateException(
                    "a delta of " + entries.size() + " events: pass the delta that a single mutator has returned");
        }
        return entries.keySet().iterator().next();
    }

    /**
     * Returns whether this store contains every event of the log that its context covers.
     *
     * @return whether it is partial
     */
    public boolean isPartial() {
        return partial;
    }

    @Override
    public boolean isEmpty() {
        return entries.isEmpty();
    }

    @Override
    public LogStore<E> bottom() {
        return empty();
    }

    @Override
    public LogStore<E> self() {
        return this;
    }

    @Override
    public void forEachDot(DotConsumer action) {
        for (Dot dot : entries.keySet()) {
            action.accept(dot.replica(), dot.counter());
        }
    }

    /**
     * Adds an entry.
     *
     * @param entry the entry
     * @param editor permits editing in place
     * @return this store if the editor owns it, otherwise an edited copy that the editor owns
     */
    public LogStore<E> put(LogEntry<E> entry, Owner editor) {
        LogStore<E> target = edit(editor);
        target.entries.put(entry.dot(), entry);
        return target;
    }

    private LogStore<E> edit(@Nullable Owner editor) {
        return editor != null && owner == editor ? this : new LogStore<>(new HashMap<>(entries), partial, editor);
    }

    @Override
    public LogStore<E> join(LogStore<E> other, JoinScope scope) {
        return merge(other, scope).store;
    }

    Merge<E> merge(LogStore<E> other, JoinScope scope) {
        if (this == other) {
            return new Merge<>(this, List.of(), false);
        }
        List<LogEntry<E>> added = new ArrayList<>();
        Map<Dot, LogEntry<E>> changed = new HashMap<>();
        for (LogEntry<E> theirs : other.entries.values()) {
            LogEntry<E> mine = entries.get(theirs.dot());
            if (mine != null) {
                keepParents(mine, parent -> theirs.parents().contains(parent.replica(), parent.counter()), changed);
            } else if (!scope.mine().covers(theirs.dot())) {
                added.add(theirs);
            }
        }
        List<Dot> gone = other.partial ? List.of() : absentFrom(other, scope.theirs());
        boolean isSame = added.isEmpty() && changed.isEmpty() && gone.isEmpty();
        if (isSame && (other.partial || !mayOrphan(scope.theirs()))) {
            return new Merge<>(partial && !other.partial ? whole() : this, List.of(), false);
        }
        scope.markChanged();
        return apply(other.partial, added, changed, gone, scope);
    }

    /* returns the entries that the other side has seen and no longer has */
    private List<Dot> absentFrom(LogStore<E> other, DotCover theySaw) {
        List<Dot> absent = new ArrayList<>();
        for (Dot dot : entries.keySet()) {
            if (!other.entries.containsKey(dot) && theySaw.covers(dot)) {
                absent.add(dot);
            }
        }
        return absent;
    }

    private LogStore<E> whole() {
        return entries.isEmpty() ? empty() : new LogStore<>(new HashMap<>(entries), false, null);
    }

    /* returns whether the other side has seen a parent that is absent here; this side has not seen it, otherwise its child would have lost
     * it */
    private boolean mayOrphan(DotCover theySaw) {
        for (LogEntry<E> entry : entries.values()) {
            for (Dot parent : entry.parents().dots()) {
                if (!entries.containsKey(parent) && theySaw.covers(parent)) {
                    return true;
                }
            }
        }
        return false;
    }

    private Merge<E> apply(
            boolean onlyAdds, List<LogEntry<E>> added, Map<Dot, LogEntry<E>> changed, List<Dot> gone, JoinScope scope) {
        LogStore<E> edited = edit(scope.owner());
        Map<Dot, LogEntry<E>> joined = edited.entries;
        added.forEach(entry -> joined.put(entry.dot(), entry));
        joined.putAll(changed);
        gone.forEach(joined::remove);
        DotCover seen = scope.mine().or(scope.theirs());
        Map<Dot, LogEntry<E>> orphaned = new HashMap<>();
        for (LogEntry<E> entry : onlyAdds ? added : joined.values()) {
            keepParents(entry, parent -> joined.containsKey(parent) || !seen.covers(parent), orphaned);
        }
        joined.putAll(orphaned);
        boolean moreThanAdded = !changed.isEmpty() || !gone.isEmpty();
        List<LogEntry<E>> asJoined = new ArrayList<>(added.size());
        for (LogEntry<E> entry : added) {
            LogEntry<E> orphan = orphaned.remove(entry.dot());
            asJoined.add(orphan == null ? entry : orphan);
        }
        LogStore<E> result = edited.partial && !onlyAdds ? new LogStore<>(joined, false, scope.owner()) : edited;
        return new Merge<>(result, asJoined, moreThanAdded || !orphaned.isEmpty());
    }

    private static <E> void keepParents(LogEntry<E> entry, Predicate<Dot> test, Map<Dot, LogEntry<E>> changed) {
        DotSet parents = entry.parents();
        if (parents.isEmpty()) {
            return;
        }
        Dot[] kept = parents.dots().stream().filter(test).toArray(Dot[]::new);
        if (kept.length < parents.size()) {
            changed.put(entry.dot(), new LogEntry<>(entry.dot(), entry.time(), entry.item(), DotSet.of(kept)));
        }
    }

    /** Returns the entries that differ. Keeps those of their parents that both sides have. */
    @Override
    public LogStore<E> united(LogStore<E> other, Reissue events) {
        List<LogEntry<E>> differing = new ArrayList<>(absentFrom(other));
        differing.addAll(other.absentFrom(this));
        if (differing.isEmpty()) {
            return empty();
        }
        differing.sort(null);
        Map<Dot, LogEntry<E>> united = new HashMap<>();
        for (LogEntry<E> entry : differing) {
            events.replace(of(entry));
            Dot dot = events.next();
            Dot[] parents = entry.parents().dots().stream()
                    .filter(parent -> entries.containsKey(parent)
                            && Objects.equals(entries.get(parent), other.entries.get(parent)))
                    .toArray(Dot[]::new);
            united.put(dot, new LogEntry<>(dot, entry.time(), entry.item(), DotSet.of(parents)));
        }
        return new LogStore<>(united, false, null);
    }

    /** Replaces this replica's entries that are too late, in the order of their times. Parents that are replaced too are updated. */
    @Override
    public LogStore<E> retimed(Retiming writes) {
        List<LogEntry<E>> late = entries.values().stream()
                .filter(entry -> writes.isDue(entry.dot(), entry.time()))
                .sorted()
                .toList();
        Map<Dot, LogEntry<E>> retimed = new HashMap<>();
        for (LogEntry<E> entry : late) {
            if (writes.isDue(entry.dot(), entry.time())) {
                Dot dot = writes.replace(entry.dot());
                Dot[] parents =
                        entry.parents().dots().stream().map(writes::current).toArray(Dot[]::new);
                retimed.put(dot, new LogEntry<>(dot, writes.now(), entry.item(), DotSet.of(parents)));
            }
        }
        return retimed.isEmpty() ? empty() : new LogStore<>(retimed, false, null);
    }

    /**
     * Returns this store with other dots for its entries, and for their parents.
     *
     * @param names returns the new dot for each present one
     * @return the renamed store
     */
    public LogStore<E> renamed(UnaryOperator<Dot> names) {
        Map<Dot, LogEntry<E>> renamed = new HashMap<>();
        for (LogEntry<E> entry : entries.values()) {
            Dot dot = names.apply(entry.dot());
            Dot[] parents = entry.parents().dots().stream().map(names).toArray(Dot[]::new);
            renamed.put(dot, new LogEntry<>(dot, entry.time(), entry.item(), DotSet.of(parents)));
        }
        return new LogStore<>(renamed, partial, null);
    }

    private List<LogEntry<E>> absentFrom(LogStore<E> other) {
        return entries.values().stream()
                .filter(entry -> !entry.equals(other.entries.get(entry.dot())))
                .toList();
    }

    @Override
    public LogStore<E> since(DotCover seen) {
        Map<Dot, LogEntry<E>> unseen = new HashMap<>();
        entries.forEach((dot, entry) -> {
            if (!seen.covers(dot)) {
                unseen.put(dot, entry);
            }
        });
        return unseen.isEmpty() ? empty() : new LogStore<>(unseen, false, null);
    }

    @Override
    public LogStore<E> addition() {
        return partial ? this : new LogStore<>(entries, true, null);
    }

    /** Equal if the entries are equal, whether the stores are partial or not. */
    @Override
    public boolean equals(Object object) {
        return object instanceof LogStore<?> other && entries.equals(other.entries);
    }

    @Override
    public int hashCode() {
        return entries.hashCode();
    }

    @Override
    public String toString() {
        return entries.values() + (partial ? " (partial)" : "");
    }

    /**
     * Returns the format of logs without parents.
     *
     * @param <E> the logged items
     * @param item the format of the items
     * @return the format, which does not write parents
     */
    static <E> WireFormat<LogStore<E>> format(WireFormat<E> item) {
        return new Format<>(item, null);
    }

    /**
     * Returns the format of logs with parents.
     *
     * @param <E> the logged items
     * @param item the format of the items
     * @return the format
     */
    static <E> WireFormat<LogStore<E>> formatWithParents(WireFormat<E> item) {
        return new Format<>(item, WireFormat.dotSet());
    }

    private record Format<E>(WireFormat<E> item, @Nullable WireFormat<DotSet> parents)
            implements WireFormat<LogStore<E>> {

        @Override
        public void write(LogStore<E> store, WireOutput out) {
            List<LogEntry<E>> sorted = new ArrayList<>(store.entries.values());
            sorted.sort(Comparator.comparing(LogEntry::dot));
            out.writeCount(store.partial ? 1 : 0);
            out.writeSize(sorted.size());
            for (LogEntry<E> entry : sorted) {
                out.writeDot(entry.dot().replica(), entry.dot().counter());
                out.writeTimestamp(entry.time());
                item.write(entry.item(), out);
                if (parents != null) {
                    parents.write(entry.parents(), out);
                }
            }
        }

        @Override
        public LogStore<E> read(WireInput in) {
            boolean partial = in.readFlag();
            Map<Dot, LogEntry<E>> entries = new HashMap<>();
            Dot last = null;
            for (int left = in.readSize(); left > 0; left--) {
                Dot dot = in.readDot(Dot::new);
                if (last != null && last.compareTo(dot) >= 0) {
                    throw WireInput.corrupt("dots that are not ascending");
                }
                last = dot;
                HybridTimestamp time = in.readTimestamp();
                E content = item.read(in);
                DotSet before = parents == null ? DotSet.empty() : parents.read(in);
                entries.put(dot, new LogEntry<>(dot, time, content, before));
            }
            return entries.isEmpty() && !partial ? empty() : new LogStore<>(entries, partial, null);
        }
    }
}
