// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import static java.util.Collections.frequency;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.crdt4j.spaces.sync.SyncException;
import org.crdt4j.spaces.sync.SyncReason;

/** The changes of a story, and the checks of their outcomes. It knows only what users can see. */
final class Ledger {

    /**
     * What there is at a moment of rest.
     *
     * @param stored the number of each edit, as often as the database has it
     * @param aside the same for the work that is set aside or held back, at all devices
     * @param isServerOld whether the server still cannot take large values and unknown classes
     * @param lacksDefaults whether the server still refuses initial content
     */
    record Rest(List<Integer> stored, List<Integer> aside, boolean isServerOld, boolean lacksDefaults) {}

    private enum Outcome {
        STORED,
        NOT_STORED,
        UNKNOWN
    }

    final List<Change> changes = new ArrayList<>();

    private final Set<String> written = new HashSet<>();

    /* The users whose changes a snapshot has merged before a sign-in. The first upload is then one state, with all later changes in it. */
    private final Set<String> withSnapshot = new HashSet<>();

    private int numbers = Edit.DEFAULT;

    int nextNumber() {
        return ++numbers;
    }

    void wrote(String user, String object) {
        written.add(user + " " + object);
    }

    boolean hasWritten(String user, String object) {
        return written.contains(user + " " + object);
    }

    Stream<Edit> edits() {
        return changes.stream().flatMap(change -> change.edits.stream());
    }

    Stream<Change> of(String author) {
        return changes.stream().filter(change -> change.author.equals(author));
    }

    /** Notes what a change that has just been made takes over from those on which it depends. */
    void made(Change change) {

        change.needs.removeIf(other -> other == change);
        change.replaces.removeIf(other -> other == change || !other.author.equals(change.author));
        if (change.edits.isEmpty()) { // a change that only removes has no meaning without what it removes
            change.needs.addAll(change.replaces);
        }
        List<Change> earlier = Stream.of(change.needs, change.replaces, change.follows)
                .flatMap(List::stream)
                .toList();
        change.mayBeHeld = change.buildsOnRefusedDefaults
                || change.edits.stream().anyMatch(Edit::isObstacle)
                || earlier.stream().anyMatch(other -> other.mayBeHeld);
        change.mayBeDiscarded = change.needs.stream().anyMatch(other -> other.mayBeDiscarded);
        if (hasSnapshot(change.author) && of(change.author).noneMatch(Change::isConfirmed)) {
            merge(change.author);
        }
    }

    void signedIn(String user, boolean hasSnapshot) {
        if (hasSnapshot) {
            withSnapshot.add(user);
        }
        merge(user);
    }

    /*
     * A store without a server joins the changes of an object, so these may share one outcome. A snapshot also waits as a whole for a value that
     * the server cannot take. This is a limit of the design: such a store keeps no single transactions, which a server could refuse one by one.
     */
    private void merge(String user) {
        List<Change> early = of(user).toList();
        boolean mayBeHeld = early.stream().anyMatch(change -> change.mayBeHeld);
        for (Change change : early) {
            change.mayBeHeld = mayBeHeld;
            change.isInStateWithRefusedDefaults = change.buildsOnRefusedDefaults && hasSnapshot(user);
            early.stream()
                    .filter(other -> other != change
                            && !change.needs.contains(other)
                            && !Collections.disjoint(other.objects, change.objects))
                    .forEach(change.needs::add);
        }
    }

    boolean hasSnapshot(String user) {
        return withSnapshot.contains(user);
    }

    /** Checks the outcome of every change, and returns how many are stored. */
    long check(Rest rest) {
        Map<Change, Outcome> outcomes = new HashMap<>();
        changes.forEach(change -> outcomes.put(change, evidence(change, rest)));
        Set<Change> excused = excused(rest, outcomes);
        for (Change change : changes) {
            if (!excused.contains(change) && outcomes.get(change) == Outcome.NOT_STORED) {
                throw finding(Finding.Kind.NEEDLESSLY_ASIDE, change, "is not stored", rest);
            } else if (!excused.contains(change) && change.isSaved) {
                outcomes.put(change, Outcome.STORED);
            }
        }
        edits().forEach(edit -> check(edit, rest, outcomes));
        return outcomes.values().stream().filter(Outcome.STORED::equals).count();
    }

    /* Where its edits are and what its user was told have to agree. */
    private Outcome evidence(Change change, Rest rest) {
        for (Edit edit : change.edits) {
            if (frequency(rest.stored, edit.number) + frequency(rest.aside, edit.number) > 1) {
                throw finding(Finding.Kind.TWICE, change, "has " + edit + " more than once", rest);
            }
        }
        boolean isStored = change.edits.stream().anyMatch(edit -> rest.stored.contains(edit.number));
        boolean isAside = change.edits.stream().anyMatch(edit -> rest.aside.contains(edit.number));
        boolean isRefused = isRefused(change, rest);
        if (isStored && isAside) {
            throw finding(Finding.Kind.TORN, change, "is partly stored and partly set aside", rest);
        } else if (isAside && change.isConfirmed()) {
            throw finding(Finding.Kind.FALSE_SUCCESS, change, "is set aside", rest);
        } else if (isStored && isRefused) {
            throw finding(Finding.Kind.FALSE_FAILURE, change, "is stored", rest);
        } else if (isStored || change.isConfirmed()) {
            return Outcome.STORED;
        }
        return isAside || isRefused ? Outcome.NOT_STORED : Outcome.UNKNOWN;
    }

    /** Returns whether the user was told that a change will never be stored. */
    private boolean isRefused(Change change, Rest rest) {
        Throwable failure = change.failure();
        if (!(failure instanceof SyncException refusal)) {
            return false;
        } else if (isObstacle(refusal.reason()) && !change.mayBeHeld) {
            throw finding(Finding.Kind.FALSE_FAILURE, change, "depends on no value that the server cannot take", rest);
        }
        return !refusal.mayStillBeSent();
    }

    static boolean isObstacle(SyncReason reason) {
        return reason.kind() == SyncReason.Kind.LIMIT || reason.kind() == SyncReason.Kind.CONFLICTING_CLASSES;
    }

    /** Returns the changes that need not be stored: by their own content, or because of one on which they depend. */
    private Set<Change> excused(Rest rest, Map<Change, Outcome> outcomes) {
        Set<Change> held = withDependents(
                change -> change.mayBeDiscarded
                        || (!change.isSaved && !change.run.isAlive)
                        || (change.mayBeHeld && isWhollyReplaced(change))
                        || (change.buildsOnRefusedDefaults && rest.lacksDefaults)
                        || (rest.isServerOld && change.edits.stream().anyMatch(edit -> stillBlocks(edit, outcomes))),
                change -> Stream.of(
                                change.needs.stream(),
                                change.replaces.stream(),
                                change.follows.stream(),
                                removersOfHeld(change))
                        .flatMap(Function.identity()),
                outcomes);
        return withDependents(
                change -> held.contains(change)
                        || change.isDisputed
                        || change.isInStateWithRefusedDefaults
                        || change.edits.stream().anyMatch(edit -> edit.sort == Edit.Sort.FORBIDDEN),
                change -> Stream.of(change.needs.stream(), change.clearsAfter.stream(), removersOfHeld(change))
                        .flatMap(Function.identity()),
                outcomes);
    }

    /*
     * What is left of a held-back change waits for the changes that have removed its other values. A move is no such change. If one of them is
     * refused, the device brings the values back, but only while it can take back the removal. A user cannot see whether it still can, so the
     * model also accepts that the change is set aside whole. ValidEditsTest has both outcomes.
     */
    private static Stream<Change> removersOfHeld(Change change) {
        return change.mayBeHeld
                ? change.edits.stream()
                        .flatMap(edit -> edit.perhapsReplacedBy.stream())
                        .filter(later -> later.author.equals(change.author))
                : Stream.empty();
    }

    /* Nothing of such a change is left to send, so its confirmation fails. */
    private static boolean isWhollyReplaced(Change change) {
        return change.failure() != null && change.edits.stream().noneMatch(edit -> edit.perhapsReplacedBy.isEmpty());
    }

    private static boolean stillBlocks(Edit edit, Map<Change, Outcome> outcomes) {
        return edit.isObstacle()
                && (edit.place.is(Place.Trait.KEEPS_ALL)
                        || edit.replacedBy.stream().noneMatch(change -> outcomes.get(change) == Outcome.STORED));
    }

    private Set<Change> withDependents(
            Predicate<Change> isCause, Function<Change, Stream<Change>> dependencies, Map<Change, Outcome> outcomes) {
        Set<Change> found = new HashSet<>();
        for (int size = -1; size < found.size(); ) {
            size = found.size();
            changes.stream()
                    .filter(change -> outcomes.get(change) != Outcome.STORED)
                    .filter(change ->
                            isCause.test(change) || dependencies.apply(change).anyMatch(found::contains))
                    .forEach(found::add);
        }
        return found;
    }

    private void check(Edit edit, Rest rest, Map<Change, Outcome> outcomes) {
        Change change = edit.change;
        if (rest.stored.contains(edit.number)) {
            if (edit.isGivenUp) {
                throw finding(Finding.Kind.BACK, change, "has " + edit + " at the server, which was discarded", rest);
            }
            for (Change later : edit.replacedBy) {
                if (outcomes.get(later) == Outcome.STORED && !edit.mayHaveExpired) {
                    throw finding(Finding.Kind.BACK, change, "has " + edit + " at the server after " + later, rest);
                }
            }
        } else if (!rest.aside.contains(edit.number) && !mayBeAbsent(edit, outcomes)) {
            Finding.Kind kind = change.isConfirmed() ? Finding.Kind.FALSE_SUCCESS : Finding.Kind.LOST;
            throw finding(kind, change, "has " + edit + " nowhere", rest);
        }
    }

    /* A removal that is set aside takes nothing from a change that is stored. */
    private boolean mayBeAbsent(Edit edit, Map<Change, Outcome> outcomes) {
        Change change = edit.change;
        /* A limit of the time to live: expiry removes an item, and an edit that meets the removal of its item does not bring that back. */
        if (edit.mayHaveExpired || edit.item.mayHaveExpired) {
            return true;
        } else if (outcomes.get(change) == Outcome.STORED) {
            return edit.perhapsReplacedBy.stream().anyMatch(later -> outcomes.get(later) != Outcome.NOT_STORED)
                    || edit.replacedBy.stream().anyMatch(removal -> isOvertakenByAClearing(removal, outcomes));
        }
        return !edit.perhapsReplacedBy.isEmpty()
                || change.mayBeDiscarded
                || (!change.isSaved && outcomes.get(change) == Outcome.UNKNOWN);
    }

    /* A clearing does not wait for a removal that is held back, since its user has asked for both. */
    private boolean isOvertakenByAClearing(Change removal, Map<Change, Outcome> outcomes) {
        return removal.mayBeHeld
                && changes.stream()
                        .anyMatch(later ->
                                later.clearsAfter.contains(removal) && outcomes.get(later) != Outcome.NOT_STORED);
    }

    /** Checks that each process that still runs has answered all calls of {@code confirm}. */
    void checkAnswers() {
        for (Change change : changes) {
            if (change.answer != null && change.run.isAlive && !change.answer.isDone()) {
                throw new Finding(Finding.Kind.NO_ANSWER, change.toString());
            }
        }
    }

    private static Finding finding(Finding.Kind kind, Change change, String problem, Rest rest) {
        Object answer = change.isConfirmed() ? "succeeded" : Objects.requireNonNullElse(change.failure(), "no answer");
        return new Finding(
                kind,
                change + " " + problem + "; confirm: " + answer + "; at the server: " + rest.stored + "; in work: "
                        + rest.aside);
    }
}
