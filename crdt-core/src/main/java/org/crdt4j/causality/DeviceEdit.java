// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.crdt4j.annotation.InternalApi;
import org.jspecify.annotations.Nullable;

/**
 * One unsent edit of an offline device in one object, while it is {@linkplain Reissuable issued again}. It collects the context of the new
 * delta. Not thread-safe.
 */
@InternalApi
public final class DeviceEdit {

    /** Why the edit is issued. */
    @InternalApi
    public enum Purpose {
        /** It goes to the server, without the edits that are held back or set aside. */
        SEND,
        /** It is held back, and follows all that is sent. It loses what later edits have removed. */
        HOLD_BACK,
        /** It is set aside, and is issued on an empty object, so that it can be read alone. */
        SET_ASIDE,
        /** It is initial content that the device gives up. Its elements take the names of equal ones in the content of the server. */
        MATCH
    }

    /**
     * The edit as it was made, and what is known of its object.
     *
     * @param events the numbers of its transaction
     * @param context the context of its delta
     * @param isDefault tells the replica IDs of initial content
     * @param heldBack the events of the edits that are held back
     * @param unseen the events of other users that the states of the edit lack, because it was made on other initial content
     * @param known returns the present names of some dots, as far as the present state has or has had their content
     * @param replacedBy returns the present dots that some writes had replaced in their places, as far as these writes are left out
     * @param memory lasts from the first attempt to issue this edit to the last
     * @param notes what the edits of the object leave for its later edits
     */
    @InternalApi
    public record Source(
            DotCover events,
            DotCover context,
            ReissuedNames names,
            Predicate<ReplicaId> isDefault,
            DotCover heldBack,
            CausalContext unseen,
            UnaryOperator<CausalContext> known,
            UnaryOperator<CausalContext> replacedBy,
            Map<Object, Object> memory,
            Map<Object, Object> notes) {}

    private final Source source;
    private final Purpose purpose;
    private final ReplicaId author;
    private final @Nullable IntFunction<Dot> events;
    private final MutableCausalContext context = new MutableCausalContext();
    private final List<Dot> needed = new ArrayList<>(0);
    private final Map<Dot, Boolean> decided = new HashMap<>(0);
    private final List<Supplier<CausalContext>> taken = new ArrayList<>(0);
    private final List<Supplier<CausalContext>> cleared = new ArrayList<>(0);
    private final Map<Dot, CausalContext> replaced = new HashMap<>(0);
    private long removals;
    private boolean hasLostContent;
    private boolean includesDefaults;
    private boolean keepsAll;
    private boolean removesAgain;

    /**
     * Begins an attempt.
     *
     * @param events returns the first of some number of new events of the author; null if the edit keeps its numbers
     */
    public DeviceEdit(Source source, Purpose purpose, ReplicaId author, @Nullable IntFunction<Dot> events) {
        this.source = source;
        this.purpose = purpose;
        this.author = author;
        this.events = events;
    }

    /** Returns why the edit is issued. */
    public Purpose purpose() {
        return purpose;
    }

    /** Returns the replica ID under which the edit is issued. */
    public ReplicaId author() {
        return author;
    }

    /** Returns the names that earlier edits have got. */
    public ReissuedNames names() {
        return source.names;
    }

    /** Issues a store inside another one. */
    @SuppressWarnings("unchecked") // only built-in types get here, and all their stores have the interface
    public <S> S of(S store, EditStates<S> at) {
        return ((Reissuable<S>) store).reissued(at, this);
    }

    /** Issues a store together with the initial content in it, for a place that the content of the server lacks. */
    public <S> S withDefaults(S store, EditStates<S> at) {
        boolean before = includesDefaults;
        includesDefaults = true;
        S result = of(store, at);
        includesDefaults = before;
        return result;
    }

    /** Returns whether a replica ID has initial content, while the device exchanges its own for that of the server. */
    public boolean isDefault(ReplicaId origin) {
        return isOnOtherDefaults() && source.isDefault.test(origin);
    }

    /** Returns whether a store has a dot of which {@link #isDefault} is true. */
    public boolean hasDefaults(DotStore<?> store) {
        return isOnOtherDefaults() && has(store, dot -> isDefault(dot.replica()));
    }

    /** Returns whether the edit was made on initial content that the device gives up, and is issued on that of the server. */
    public boolean isOnOtherDefaults() {
        return source.names.hasOtherDefaults() && purpose != Purpose.SET_ASIDE;
    }

    /** Returns whether the content under a dot is written by this edit. */
    public boolean isNew(Dot dot) {
        return source.events.covers(dot) || (includesDefaults && isDefault(dot.replica()));
    }

    /** Returns whether a store has content that is written by this edit. */
    public boolean hasNew(DotStore<?> store) {
        return has(store, this::isNew);
    }

    /** Returns the dots that the edit has added or removed, by their old names. */
    public DotCover changed() {
        return source.context;
    }

    /** Returns whether a dot is one of an edit that is held back. */
    public boolean isHeldBack(Dot dot) {
        return purpose != Purpose.SET_ASIDE && source.heldBack.covers(dot);
    }

    /** Returns whether a dot is one of another user that the edit cannot have seen, although the states of the edit lack it. */
    public boolean isUnseen(Dot dot) {
        return source.unseen.covers(dot);
    }

    /** Returns the present names of some dots whose content the present state has or has had. Work that is set aside has none. */
    public CausalContext known(CausalContext old) {
        return old.isEmpty() || purpose == Purpose.SET_ASIDE ? CausalContext.empty() : source.known.apply(old);
    }

    /** Returns whether a place had only content that is held back, so that no other replica needs to hear of its removal. */
    public boolean hadOnlyHeldBack(EditStates<? extends DotStore<?>> at) {
        return at.present().isEmpty() && has(at.before(), this::isHeldBack);
    }

    /** Lets an edit that is held back keep all its content, because the edits that remove some of it are held back too. */
    public void keepAll() {
        keepsAll = true;
    }

    /**
     * Returns whether new content is still wanted. It is not if the edit is held back and a later one has removed it.
     *
     * @param isInLaterState whether {@link EditStates#after} has it
     */
    public boolean keeps(boolean isInLaterState) {
        return keepsAll || keepsUnlessRemoved(isInLaterState);
    }

    /** Returns whether the edit {@linkplain #keepAll keeps all} its content. */
    public boolean keepsAll() {
        return keepsAll;
    }

    /** Says whether a new write is still wanted, if its dot cannot tell that because later writes repeat its value. */
    public void decide(Dot write, boolean isWanted) {
        decided.put(write, isWanted);
    }

    /** Like {@link #keeps}, for a write about which its type may have {@linkplain #decide decided}. */
    boolean keepsWrite(Dot write, boolean isInLaterState) {
        Boolean isWanted = decided.get(write);
        return isWanted == null ? keeps(isInLaterState) : keepsUnlessRemoved(isWanted);
    }

    /** Like {@link #keeps}, but also an edit that {@linkplain #keepAll keeps all} loses the content, because its remover cannot name it. */
    public boolean keepsUnlessRemoved(boolean isInLaterState) {
        boolean isKept = isInLaterState || purpose != Purpose.HOLD_BACK;
        hasLostContent |= !isKept;
        return isKept;
    }

    /** Adds consecutive new dots to the context, and returns the name of the first. */
    public Dot add(Dot old, int count) {
        Dot first = events == null ? old : events.apply(count);
        if (events != null) {
            source.names.put(old, first, count);
        }
        context.addInterval(first.replica(), first.counter(), first.counter() + count - 1);
        return first;
    }

    /** Adds a new dot that stands for no old one to the context, and returns it. Only for an edit that gets new numbers. */
    public Dot addUnnamed() {
        Dot dot = Objects.requireNonNull(events).apply(1);
        context.add(dot.replica(), dot.counter());
        return dot;
    }

    /** Adds dots of the present state to the context. That removes them unless the new delta has them too. */
    public void remove(CausalContext dots) {
        removals += dots.isEmpty() ? 0 : 1;
        context.addAll(dots);
    }

    /** Like {@link #remove}, for dots that an earlier edit has removed too. The states of this edit do not show where they were. */
    public void removeAgain(CausalContext dots) {
        removesAgain = !dots.isEmpty();
        remove(dots);
    }

    /** Returns whether any key of the edit may be the place of a dot that it {@linkplain #removeAgain removes again}. */
    boolean removesAgain() {
        return removesAgain;
    }

    /** Records that the edit removes the content under some present dots, and writes nothing in its place. */
    public void takes(Supplier<CausalContext> dots) {
        taken.add(dots);
    }

    /**
     * Like {@link #takes}, for an edit that is meant to leave nothing in a place, whatever that has. If a refused edit had taken some of that
     * content, the user has not seen what this one removes, so it shares the outcome of that edit.
     */
    public void clears(Supplier<CausalContext> dots) {
        taken.add(dots);
        cleared.add(dots);
    }

    /** Returns the dots that the edit {@linkplain #takes takes}. */
    public CausalContext taken() {
        return union(taken);
    }

    /** Returns the dots that the edit {@linkplain #clears clears}. */
    public CausalContext cleared() {
        return union(cleared);
    }

    private static CausalContext union(List<Supplier<CausalContext>> parts) {
        MutableCausalContext all = new MutableCausalContext();
        parts.forEach(part -> all.addAll(part.get()));
        return all.snapshot();
    }

    /** Returns whether the edit has removed some content of a place. */
    boolean hasRemovedFrom(DotStore<?> before) {
        return has(before, source.context::covers);
    }

    /** Returns a number that grows whenever the edit removes something. */
    public long removals() {
        return removals;
    }

    /**
     * Removes what the edit replaces in a place that has one dot for each concurrent write. That includes the writes which an edit that is
     * now left out had replaced before, since the user no longer saw them. An edit of a default replaces all that the server has in its place.
     */
    public void supersede(DotStore<?> own, EditStates<? extends DotStore<?>> at) {
        if (hasNew(own) || has(at.before(), source.context::covers)) {
            /* An edit that is held back must not replace the later writes that go ahead of it. */
            CausalContext gone = once(
                    List.of(own, at.before()),
                    () -> CausalContext.of(at.present())
                            .minus(source.names.of(CausalContext.of(at.after())))
                            .minus(hasDefaults(at.before()) ? CausalContext.empty() : source.unseen)
                            .minus(replacedByConcurrent(at.before())));
            remove(gone);
            if (!gone.isEmpty()) {
                own.forEachDot((origin, counter) -> replaced.put(new Dot(origin, counter), gone));
            }
            /* The first attempt did not have the held-back edits that keep all their content. */
            if (purpose == Purpose.HOLD_BACK) {
                CausalContext.of(at.present())
                        .minus(source.names.of(CausalContext.of(at.after()).join(leftAlone(at.before()))))
                        .forEachInterval(this::removeIfHeldBack);
            }
        }
    }

    /* An edit can follow newer ones in the log. If it leaves the write of one alone, it does not take the place of that write. */
    private CausalContext replacedByConcurrent(DotStore<?> before) {
        CausalContext concurrent = leftAlone(before);
        return concurrent.isEmpty()
                ? concurrent
                : source.replacedBy
                        .apply(concurrent)
                        .minus(source.replacedBy.apply(CausalContext.of(before).minus(concurrent)));
    }

    /** Returns, for each write of the edit, the present dots that it {@linkplain #supersede replaces} in its place. */
    public Map<Dot, CausalContext> replaced() {
        return replaced;
    }

    /* Returns the writes that the edit has seen and not replaced. If they are gone afterwards, a later edit has removed them. */
    private CausalContext leftAlone(DotStore<?> before) {
        MutableCausalContext dots = new MutableCausalContext();
        before.forEachDot((origin, counter) -> {
            if (!source.context.covers(origin, counter)) {
                dots.add(origin, counter);
            }
        });
        return dots.snapshot();
    }

    private void removeIfHeldBack(ReplicaId origin, long low, long high) {
        if ((events != null && origin.equals(author)) || source.heldBack.covers(origin, low)) {
            remove(CausalContext.ofInterval(origin, low, high));
        }
    }

    /** Removes the initial content of the server from a place whose own initial content the user has cleared. */
    public void removeDefaults(DotStore<?> present) {
        CausalContext.of(present).forEachInterval((origin, low, high) -> {
            if (isDefault(origin)) {
                remove(CausalContext.ofInterval(origin, low, high));
            }
        });
    }

    /** Records that the edit has no meaning without the one that has made a dot, and which the present state lacks. */
    public void needs(Dot dot) {
        needed.add(dot);
    }

    /** Returns what the first attempt to issue this edit has computed for a key. */
    @SuppressWarnings("unchecked") // each key belongs to one kind of result
    public <R> R once(Object key, Supplier<R> result) {
        return purpose == Purpose.SET_ASIDE
                ? result.get()
                : (R) source.memory.computeIfAbsent(key, any -> result.get());
    }

    /** Returns the notes that all edits of the object share. From the first held-back edit on, each makes its first attempt in its turn. */
    public Map<Object, Object> notes() {
        return source.notes;
    }

    /** Returns the context of the new delta. */
    public CausalContext context() {
        return context.snapshot();
    }

    /** Returns the dots of the edits that this one {@linkplain #needs needs}. */
    public List<Dot> needed() {
        return needed;
    }

    /** Returns whether the new delta lacks content because later edits have removed it. */
    public boolean hasLostContent() {
        return hasLostContent;
    }

    private static boolean has(DotStore<?> store, Predicate<Dot> test) {
        boolean[] isFound = {false};
        store.forEachDot((origin, counter) -> isFound[0] = isFound[0] || test.test(new Dot(origin, counter)));
        return isFound[0];
    }
}
