// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.identity;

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
 * What the {@link Handover} records about an identity beside its owner. Each note is an element "KIND IDENTITY REPLICA NUMBER" of the same
 * internal set, so it arrives with the change of the owner. Releases up to 0.5.0 ignore elements of four words. Guarded by the replica's lock.
 */
final class HandoverNotes {

    /* What was given to a user while it left has to arrive before so many further users have left. */
    private static final int REMEMBERED_USERS = 8;

    private enum Kind {
        /** The replica has taken rights of the identity, with its events up to the number. */
        LOAN,
        /** The replica has used the identity as its user of that number, and has left. */
        USER,
        /** The replica was the last to pass the identity on to a newcomer. */
        GIVER,
        /** The replica used or kept the identity when it disappeared, and the identity had rights. Releases up to 0.6.0 ignore this kind. */
        HOLDER
    }

    private record Note(Kind kind, ReplicaId identity, ReplicaId replica, long number) {

        String toText() {
            return kind.name() + " " + identity + " " + replica + " " + number;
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

    /** Records that a replica has taken rights of an identity, with its events up to a number. */
    void lent(AddWinsSet<String> set, ReplicaId identity, ReplicaId taker, long event) {
        add(set, new Note(Kind.LOAN, identity, taker, event), older -> older.replica.equals(taker));
    }

    /** Returns whether any replica has taken rights of an identity. */
    boolean hasLoans(ReplicaId identity) {
        return !of(Kind.LOAN, identity).isEmpty();
    }

    /** Returns whether all events have arrived that took rights of an identity. */
    boolean areLoansKnown(ReplicaId identity, Received received) {
        return of(Kind.LOAN, identity).stream().allMatch(loan -> received.contiguous(loan.replica) >= loan.number);
    }

    /** Records that a replica has left, after it had adopted an identity. */
    void used(AddWinsSet<String> set, ReplicaId identity, ReplicaId user, long life) {
        add(set, new Note(Kind.USER, identity, user, life), older -> older.number <= life - REMEMBERED_USERS);
    }

    /** Returns the replicas that have left lately, each with the identity that it had adopted. */
    @SuppressWarnings("ReferenceEquality") // the list is replaced when the set changes
    Map<ReplicaId, ReplicaId> users() {
        if (indexed != notes.elements()) {
            indexed = notes.elements();
            users = indexed.isEmpty() ? Collections.emptyMap() : new HashMap<>();
            indexed.stream()
                    .filter(note -> note.kind == Kind.USER)
                    .forEach(note -> users.put(note.replica, note.identity));
        }
        return users;
    }

    /** Records which replica passes an identity on to a newcomer. */
    void gave(AddWinsSet<String> set, ReplicaId identity, ReplicaId giver) {
        add(set, new Note(Kind.GIVER, identity, giver, 0), older -> true);
    }

    /** Returns the replica that was the last to pass an identity on to a newcomer. */
    Optional<ReplicaId> giverOf(ReplicaId identity) {
        return of(Kind.GIVER, identity).stream().map(Note::replica).min(Comparator.naturalOrder());
    }

    /** Removes the notes that help to find the owner of an identity. Its loans stay, since an owner that was only cut off may pass it on. */
    void abandon(AddWinsSet<String> set, ReplicaId identity) {
        of(Kind.USER, identity).forEach(note -> set.remove(note.toText()));
        of(Kind.GIVER, identity).forEach(note -> set.remove(note.toText()));
    }

    /** Removes all notes about an identity that no replica will use again. */
    void drop(AddWinsSet<String> set, ReplicaId identity) {
        notes.elements().stream()
                .filter(note -> note.identity.equals(identity))
                .forEach(note -> set.remove(note.toText()));
    }

    /** Records which member has disappeared with an identity that has rights, so that an operator can reclaim them by its ID. */
    void held(AddWinsSet<String> set, ReplicaId identity, ReplicaId member) {
        add(set, new Note(Kind.HOLDER, identity, member, 0), older -> true);
    }

    /** Removes the notes of {@link #held}, except for some identities. */
    void keepHolders(AddWinsSet<String> set, Set<ReplicaId> identities) {
        notes.elements().stream()
                .filter(note -> note.kind == Kind.HOLDER && !identities.contains(note.identity))
                .forEach(note -> set.remove(note.toText()));
    }

    /** Returns a new map of the identities of {@link #held} to their members. */
    Map<ReplicaId, ReplicaId> holders() {
        Map<ReplicaId, ReplicaId> holders = new HashMap<>();
        notes.elements().stream()
                .filter(note -> note.kind == Kind.HOLDER)
                .forEach(note -> holders.put(note.identity, note.replica));
        return holders;
    }

    private void add(AddWinsSet<String> set, Note note, Predicate<Note> isReplaced) {
        of(note.kind, note.identity).stream().filter(isReplaced).forEach(older -> set.remove(older.toText()));
        set.add(note.toText());
    }

    private List<Note> of(Kind kind, ReplicaId identity) {
        return notes.elements().stream()
                .filter(note -> note.kind == kind && note.identity.equals(identity))
                .toList();
    }
}
