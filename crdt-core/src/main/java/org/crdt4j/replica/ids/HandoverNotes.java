// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.ids;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.store.InternalSet;
import org.crdt4j.replica.store.ObjectStore;
import org.crdt4j.replica.store.Received;
import org.crdt4j.set.AddWinsSet;

/**
 * What the {@link Handover} records about a replica ID beside its owner. Each note is an element "KIND ID REPLICA NUMBER" of the same
 * internal set, so it arrives with the change of the owner. Releases up to 0.5.0 ignore elements of four words. Guarded by the replica's lock.
 */
final class HandoverNotes {

    /* What was given to a user while it left has to arrive before so many further users have left. */
    private static final int REMEMBERED_USERS = 8;

    private enum Kind {
        /** The replica has taken rights of the replica ID, with its events up to the number. */
        LOAN,
        /** The replica has used the replica ID as its user of that number, and has left. */
        USER,
        /** The replica was the last to pass the replica ID on to a newcomer. */
        GIVER,
        /** The replica used or kept the replica ID when it disappeared, and the replica ID had rights. Releases up to 0.6.0 ignore this kind. */
        HOLDER
    }

    private record Note(Kind kind, ReplicaId replicaId, ReplicaId replica, long number) {

        String toText() {
            return kind.name() + " " + replicaId + " " + replica + " " + number;
        }

        static Optional<Note> parse(String text) {
            String[] parts = text.split(" ", -1);
            for (Kind kind : Kind.values()) {
                if (parts.length == 4 && kind.name().equals(parts[0])) {
                    return Optional.of(new Note(
                            kind,
                            InternalSet.replica(parts[1]),
                            InternalSet.replica(parts[2]),
                            Long.parseLong(parts[3])));
                }
            }
            return Optional.empty();
        }
    }

    private final InternalSet<Note> notes;

    /* the notes of users are looked up after each message, so they have an index */
    private Map<ReplicaId, ReplicaId> users = Collections.emptyMap();
    private List<Note> indexed = Collections.emptyList();

    HandoverNotes(ObjectStore objects, String name) {
        notes = new InternalSet<>(objects, name, Note::parse);
    }

    /** Records that a replica has taken rights of a replica ID, with its events up to a number. */
    void lent(AddWinsSet<String> set, ReplicaId replicaId, ReplicaId taker, long event) {
        add(set, new Note(Kind.LOAN, replicaId, taker, event), older -> older.replica.equals(taker));
    }

    /** Returns whether any replica has taken rights of a replica ID. */
    boolean hasLoans(ReplicaId replicaId) {
        return !of(Kind.LOAN, replicaId).isEmpty();
    }

    /** Returns whether all events have arrived that took rights of a replica ID. */
    boolean areLoansKnown(ReplicaId replicaId, Received received) {
        return of(Kind.LOAN, replicaId).stream().allMatch(loan -> received.contiguous(loan.replica) >= loan.number);
    }

    /** Records that a replica has left, after it had adopted a replica ID. */
    void used(AddWinsSet<String> set, ReplicaId replicaId, ReplicaId user, long life) {
        add(set, new Note(Kind.USER, replicaId, user, life), older -> older.number <= life - REMEMBERED_USERS);
    }

    /** Returns the replicas that have left lately, each with the replica ID that it had adopted. */
    @SuppressWarnings("ReferenceEquality") // the list is replaced when the set changes
    Map<ReplicaId, ReplicaId> users() {
        if (indexed != notes.elements()) {
            indexed = notes.elements();
            users = indexed.isEmpty() ? Collections.emptyMap() : new HashMap<>();
            indexed.stream()
                    .filter(note -> note.kind == Kind.USER)
                    .forEach(note -> users.put(note.replica, note.replicaId));
        }
        return users;
    }

    /** Records which replica passes a replica ID on to a newcomer. */
    void gave(AddWinsSet<String> set, ReplicaId replicaId, ReplicaId giver) {
        add(set, new Note(Kind.GIVER, replicaId, giver, 0), older -> true);
    }

    /** Returns the replica that was the last to pass a replica ID on to a newcomer. */
    Optional<ReplicaId> giverOf(ReplicaId replicaId) {
        return of(Kind.GIVER, replicaId).stream().map(Note::replica).min(Comparator.naturalOrder());
    }

    /** Removes the notes that help to find the owner of a replica ID. Its loans stay, since an owner that was only cut off may pass it on. */
    void abandon(AddWinsSet<String> set, ReplicaId replicaId) {
        of(Kind.USER, replicaId).forEach(note -> set.remove(note.toText()));
        of(Kind.GIVER, replicaId).forEach(note -> set.remove(note.toText()));
    }

    /** Removes all notes about a replica ID that no replica will use again. */
    void drop(AddWinsSet<String> set, ReplicaId replicaId) {
        notes.elements().stream()
                .filter(note -> note.replicaId.equals(replicaId))
                .forEach(note -> set.remove(note.toText()));
    }

    /** Records which member has disappeared with a replica ID that has rights, so that an operator can reclaim them by its ID. */
    void held(AddWinsSet<String> set, ReplicaId replicaId, ReplicaId member) {
        add(set, new Note(Kind.HOLDER, replicaId, member, 0), older -> true);
    }

    /** Removes the notes of {@link #held}, except for some replica IDs. */
    void keepHolders(AddWinsSet<String> set, Set<ReplicaId> replicaIds) {
        notes.elements().stream()
                .filter(note -> note.kind == Kind.HOLDER && !replicaIds.contains(note.replicaId))
                .forEach(note -> set.remove(note.toText()));
    }

    /** Returns a new map of the replica IDs of {@link #held} to their members. */
    Map<ReplicaId, ReplicaId> holders() {
        Map<ReplicaId, ReplicaId> holders = new HashMap<>();
        notes.elements().stream()
                .filter(note -> note.kind == Kind.HOLDER)
                .forEach(note -> holders.put(note.replicaId, note.replica));
        return holders;
    }

    private void add(AddWinsSet<String> set, Note note, Predicate<Note> isReplaced) {
        of(note.kind, note.replicaId).stream().filter(isReplaced).forEach(older -> set.remove(older.toText()));
        set.add(note.toText());
    }

    private List<Note> of(Kind kind, ReplicaId replicaId) {
        return notes.elements().stream()
                .filter(note -> note.kind == kind && note.replicaId.equals(replicaId))
                .toList();
    }
}
