// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.verdict;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.messages.Report;
import org.crdt4j.processes.model.SpaceName;

/** All that has happened in a round, as far as the verdict depends on it. Thread-safe, and read by {@link Verdict} after the round. */
public final class Ledger {

    /** How a process has ended. */
    public enum Ending {
        CLOSED,
        KILLED
    }

    final Map<String, Change> changes = new LinkedHashMap<>();
    final Set<String> reportedLost = new HashSet<>();
    final List<Violation> violations = new ArrayList<>();
    final Map<Author, Ending> endings = new HashMap<>();
    final List<Period> deletions = new ArrayList<>();
    final List<Period> lostCommits = new ArrayList<>();
    final List<Period> reclaims = new ArrayList<>();
    final Map<String, List<Period>> undoneFiles = new HashMap<>();
    final Map<String, List<Period>> backups = new HashMap<>();

    /** Takes a report of a process. */
    public synchronized void add(Author author, Report report) {
        String first = report.field(0);
        switch (report.type()) {
            case BEGUN ->
                changes.put(first, new Change(first, SpaceName.valueOf(report.field(1)), author, report.nanos()));
            case MADE -> changes.get(first).isMade = true;
            case ROLLED_BACK -> changes.get(first).isRolledBack = true;
            case SAVED_ON_DEVICE -> changes.get(first).savedOnDevice = report.nanos();
            case CONFIRMED -> changes.get(first).confirmed = report.nanos();
            case LOST -> reportedLost.addAll(Report.ids(report.field(2)));
            case VIOLATION ->
                violated(
                        Promise.valueOf(first),
                        author.name() + ": " + report.field(1),
                        new Period(report.nanos(), report.nanos()));
            default -> throw new IllegalArgumentException("the ledger does not keep " + report);
        }
    }

    public synchronized void violated(Promise promise, String description, Period period) {
        violations.add(new Violation(promise, description, period));
    }

    public synchronized void ended(Author author, Ending ending) {
        endings.put(author, ending);
    }

    /** Records that {@link SpaceName#DELETED} was deleted at some time in a period. */
    public synchronized void deleted(Period period) {
        deletions.add(period);
    }

    /** Records that a failover may have lost the commits of a period. */
    public synchronized void lostCommits(Period period) {
        lostCommits.add(period);
    }

    /** Records that servers may take over the rights of old identities, whose unconfirmed sales can still arrive. */
    public synchronized void reclaimsRightsFrom(long start) {
        reclaims.add(Period.openEnded(start));
    }

    /** Records that the file of a device was copied. */
    public synchronized void backedUp(String device, Period period) {
        backups.computeIfAbsent(device, name -> new ArrayList<>()).add(period);
    }

    /** Records that a restore has undone what was written to the file of a device in a period. */
    public synchronized void undoneFile(String device, Period period) {
        undoneFiles.computeIfAbsent(device, name -> new ArrayList<>()).add(period);
    }

    @Override
    public synchronized String toString() {
        return changes.size() + " changes, "
                + changes.values().stream().filter(Change::isConfirmed).count() + " confirmed";
    }

    /** Returns the promises that were broken so far, whatever the final content will be. */
    public synchronized List<Violation> violationsSoFar() {
        return new Verdict(this).observed();
    }

    /** Returns all broken promises, given the ids of the changes that the database has at the end. */
    public synchronized List<Violation> judge(Set<String> stored) {
        return new Verdict(this).of(stored);
    }
}
