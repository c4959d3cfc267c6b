// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * How a run has ended.
 *
 * @param dropped the writes whose call had returned, but that were never acknowledged and are gone
 * @param detail the report of the child, or the reason of the failure
 */
record Outcome(Subject subject, long seed, int dropped, Kind kind, String detail) {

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

    private static final String ROW = "%-14s %5s %9s %9s %15s %16s %7s %15s%n";

    /** Returns a table with a row for each module. */
    static String table(List<Outcome> outcomes) {
        String head = ROW.formatted(
                "module",
                "runs",
                "repaired",
                "reported",
                "of them worked",
                "of them stopped",
                "failed",
                "dropped writes");
        return outcomes.stream()
                .collect(Collectors.groupingBy(Outcome::subject, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(Outcome::row)
                .collect(Collectors.joining("", head, ""));
    }

    private static String row(List<Outcome> runs) {
        List<Kind> kinds = runs.stream().map(Outcome::kind).toList();
        return ROW.formatted(
                runs.get(0).subject,
                runs.size(),
                count(kinds, Kind.REPAIRED),
                count(kinds, Kind.REPORTED_BUT_WORKING, Kind.REPORTED, Kind.STOPPED),
                count(kinds, Kind.REPORTED_BUT_WORKING),
                count(kinds, Kind.STOPPED),
                count(kinds, Kind.FAILED),
                runs.stream().mapToInt(Outcome::dropped).sum());
    }

    private static long count(List<Kind> kinds, Kind... counted) {
        return kinds.stream().filter(List.of(counted)::contains).count();
    }

    @Override
    public String toString() {
        return subject + " with seed " + seed + ": " + kind
                + (dropped == 0 ? " " : ", with " + dropped + " dropped writes ") + detail;
    }
}
