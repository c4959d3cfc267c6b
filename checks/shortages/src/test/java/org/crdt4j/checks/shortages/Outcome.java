// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.List;

/** How a run has ended, with the report of the child or the reason of the failure. */
record Outcome(Subject subject, long seed, Kind kind, String detail) {

    enum Kind {
        /** The child has reported nothing, worked fully and matched the ledger. */
        REPAIRED,
        /** The child has reported a failure, although it worked fully. */
        REPORTED_BUT_WORKING,
        /** The child has reported a failure and did not work. Nothing acknowledged was lost when it was started again. */
        REPORTED,
        /** The replica has stopped with a {@code storageFailure}. Nothing acknowledged was lost when it was started again. */
        STOPPED,
        FAILED
    }

    /** Returns a table with a row for each module. */
    static String table(List<Outcome> outcomes) {
        String format = "%-14s %5s %9s %9s %15s %16s %7s%n";
        StringBuilder table = new StringBuilder(format.formatted(
                "module", "runs", "repaired", "reported", "of them worked", "of them stopped", "failed"));
        outcomes.stream().map(Outcome::subject).distinct().forEach(subject -> {
            List<Kind> kinds = outcomes.stream()
                    .filter(each -> each.subject == subject)
                    .map(Outcome::kind)
                    .toList();
            table.append(format.formatted(
                    subject,
                    kinds.size(),
                    count(kinds, Kind.REPAIRED),
                    count(kinds, Kind.REPORTED_BUT_WORKING, Kind.REPORTED, Kind.STOPPED),
                    count(kinds, Kind.REPORTED_BUT_WORKING),
                    count(kinds, Kind.STOPPED),
                    count(kinds, Kind.FAILED)));
        });
        return table.toString();
    }

    private static long count(List<Kind> kinds, Kind... counted) {
        return kinds.stream().filter(List.of(counted)::contains).count();
    }

    @Override
    public String toString() {
        return subject + " with seed " + seed + ": " + kind + " " + detail;
    }
}
