// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.model.SpaceName;

/** The rules that say which changes must be in the database at the end, which must not, and which faults excuse what. */
final class Verdict {
    private final Ledger ledger;

    Verdict(Ledger ledger) {
        this.ledger = ledger;
    }

    List<Violation> observed() {
        return ledger.violations.stream()
                .filter(violation -> !isExcused(violation))
                .toList();
    }

    List<Violation> of(Set<String> stored) {
        List<Violation> found = new ArrayList<>(observed());
        for (String id : stored) {
            if (!ledger.changes.containsKey(id)) {
                found.add(new Violation(Promise.NOTHING_INVENTED, id + " was never begun", new Period(0, 0)));
            }
        }
        for (Change change : ledger.changes.values()) {
            (stored.contains(change.id) ? judgePresent(change) : judgeAbsent(change)).ifPresent(found::add);
        }
        return found;
    }

    /** A failover that loses commits takes back what was seen, and gives sold rights out again. */
    private boolean isExcused(Violation violation) {
        Period period = violation.period();
        boolean followsLoss = anyOverlaps(ledger.lostCommits, Long.MIN_VALUE, period.end());
        return switch (violation.promise()) {
            case VISIBLE -> anyOverlaps(ledger.lostCommits, period.start(), period.end());
            case NEVER_GOES_BACK -> followsLoss;
            case NOT_OVERSOLD -> followsLoss || anyOverlaps(ledger.reclaims, period.start(), period.end());
            default -> false;
        };
    }

    private Optional<Violation> judgePresent(Change change) {
        if (change.isRolledBack) {
            return broken(Promise.NOTHING_INVENTED, change, "is stored although it was rolled back");
        } else if (isForbidden(change)) {
            return broken(Promise.ACCESS, change, "is stored although its user may not write");
        } else if (mustBeDeleted(change)) {
            return broken(
                    Promise.DELETION_LASTS, change, "is stored although the space was deleted after its confirmation");
        }
        return Optional.empty();
    }

    private Optional<Violation> judgeAbsent(Change change) {
        if (isForbidden(change)) {
            return change.isConfirmed()
                    ? broken(Promise.ACCESS, change, "was confirmed although its user may not write")
                    : Optional.empty();
        } else if (change.isConfirmed()) {
            return mayBeDeleted(change) || mayBeLostInFailover(change)
                    ? Optional.empty()
                    : broken(Promise.DURABLE, change, "was confirmed, and is gone");
        } else if (!change.isMade || mayBeUndoneOnDevice(change)) {
            return Optional.empty();
        } else if (change.savedOnDevice != Change.NEVER && !change.space.mayLeaveDevices()) {
            return broken(Promise.DURABLE, change, "was saved on its device, and is gone");
        }
        return ledger.reportedLost.contains(change.id) || mayBeLostUnseen(change)
                ? Optional.empty()
                : broken(Promise.LOSS_IS_REPORTED, change, "is gone, and onLost has not got it");
    }

    private static boolean isForbidden(Change change) {
        return !change.author.isServer() && change.space.refusesClients();
    }

    private boolean mayBeDeleted(Change change) {
        return change.space == SpaceName.DELETED && anyOverlaps(ledger.deletions, change.begun, Long.MAX_VALUE);
    }

    /** A copy of a file has the change as unsent, and cannot be told from a device that has made it later. */
    private boolean mustBeDeleted(Change change) {
        return change.space == SpaceName.DELETED
                && !anyOverlaps(
                        ledger.backups.getOrDefault(change.author.member(), List.of()), change.begun, change.confirmed)
                && ledger.deletions.stream()
                        .anyMatch(deletion -> deletion.start() > change.confirmed
                                && deletion.end() != Long.MAX_VALUE
                                && !anyOverlaps(ledger.lostCommits, deletion.start(), deletion.end()));
    }

    /** A client brings its changes back after a failover, unless it has lost them too. */
    private boolean mayBeLostInFailover(Change change) {
        boolean isOnDevice = !change.author.isServer()
                && !change.space.mayLeaveDevices()
                && !anyOverlaps(undoneFile(change), change.begun, change.confirmed);
        return !isOnDevice && anyOverlaps(ledger.lostCommits, change.begun, change.confirmed);
    }

    private boolean mayBeUndoneOnDevice(Change change) {
        return anyOverlaps(undoneFile(change), change.begun, change.savedOnDevice);
    }

    /** A killed process reports nothing. The next process on a device may upload the change, or be killed before it reports the loss. */
    private boolean mayBeLostUnseen(Change change) {
        Ledger.Ending ending = ledger.endings.get(change.author);
        return ending == Ledger.Ending.KILLED
                || (ending == Ledger.Ending.CLOSED && !change.author.isServer() && change.space.mayLeaveDevices());
    }

    private List<Period> undoneFile(Change change) {
        return ledger.undoneFiles.getOrDefault(change.author.member(), List.of());
    }

    private static boolean anyOverlaps(List<Period> periods, long from, long to) {
        return periods.stream().anyMatch(period -> period.overlaps(from, to));
    }

    private static Optional<Violation> broken(Promise promise, Change change, String what) {
        return Optional.of(new Violation(promise, change + " " + what, new Period(change.begun, change.confirmed)));
    }
}
