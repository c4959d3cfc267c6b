// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.versions;

import static org.crdt4j.versions.Version.NEWER;
import static org.crdt4j.versions.Version.OLDER;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.ReplicaObjects;

/**
 * The law of changed classes: for each kind of declared change and each placement of a record, two versions of an application write at the same
 * time, and both read what was meant. Each module checks it for its ways of storing and exchanging data. All cases share two exchanges.
 */
public final class VersionsLaw {

    /** A way in which the two versions get each other's data. */
    public interface Way {

        /** Returns the objects at the version. They may be others after each exchange. */
        ReplicaObjects at(Version version);

        /** Runs writes at both versions so that neither sees those of the other, and returns when both have all of them. */
        void concurrently(Runnable writes) throws Exception;
    }

    private static final String NOTE = "check the valve";
    private static final String REWORDED = "check the valve today";

    private VersionsLaw() {}

    /** Checks all cases. */
    public static void check(Way way) throws Exception {
        List<Case> cases = new ArrayList<>();
        for (Change change : Change.ALL) {
            for (Placement placement : Placement.values()) {
                cases.add(new Case(way, change, placement));
            }
        }
        way.concurrently(() -> cases.forEach(Case::create));
        assertAll(cases.stream().map(each -> () -> each.check(false)));
        way.concurrently(() -> cases.forEach(Case::edit));
        assertAll(cases.stream().map(each -> () -> each.check(each.placement.isEditable())));
    }

    /* The older version creates the jobs alpha and gamma, and the newer one beta. */
    private record Case(Way way, Change change, Placement placement) {

        private String name() {
            return change.name() + "/" + placement;
        }

        /* Two elements could become equal without a removed part, so the manual rules out that an element has one. */
        private boolean olderIsNeutral() {
            return placement.isElement() && change.effect().removes();
        }

        private Map<String, ?> byOlderAt(Version version) {
            if (olderIsNeutral()) {
                return Map.of();
            }
            return version == OLDER ? change.byOlder() : change.byOlderAtNewer();
        }

        private Map<String, ?> byNewerAt(Version version) {
            return version == NEWER ? change.byNewer() : change.byNewerAtOlder();
        }

        void create() {
            put(OLDER, OLDER.job("alpha", NOTE, byOlderAt(OLDER)));
            put(OLDER, OLDER.job("gamma", NOTE, byOlderAt(OLDER)));
            put(NEWER, NEWER.job("beta", NOTE, byNewerAt(NEWER)));
        }

        /* Each version rewords the job of the other. Where fields merge, both change gamma. */
        void edit() {
            if (placement.isEditable()) {
                edit(OLDER, "beta", Map.of("note", REWORDED));
                edit(NEWER, "alpha", Map.of("note", REWORDED));
                edit(OLDER, "gamma", Map.of("note", REWORDED));
            }
            if (placement.mergesByField()) {
                edit(NEWER, "gamma", change.byNewer());
            }
        }

        private void edit(Version version, String id, Map<String, ?> components) {
            Record job = read(version).get(Placement.IDS.indexOf(id));
            put(version, Version.with(job, components));
        }

        private void put(Version version, Record job) {
            placement.put(way.at(version), version, name(), job);
        }

        private List<Record> read(Version version) {
            return placement.read(way.at(version), version, name()).stream()
                    .sorted(Comparator.comparing(Placement::idOf))
                    .toList();
        }

        void check(boolean isEdited) {
            assertEquals(expected(NEWER, isEdited), read(NEWER), name() + " at the newer version");
            List<Record> expected = new ArrayList<>(expected(OLDER, isEdited));
            if (placement.isElement() && change.effect().adds()) {
                if (placement == Placement.ELEMENT) {
                    assertThrows(IncompatibleTypeException.class, () -> read(OLDER), name());
                    return;
                }
                expected.remove(Placement.IDS.indexOf("beta")); // a document hides only the element
            }
            assertEquals(expected, read(OLDER), name() + " at the older version");
        }

        private List<Record> expected(Version version, boolean isEdited) {
            String note = isEdited ? REWORDED : NOTE;
            Map<String, Object> gamma = new HashMap<>(byOlderAt(version));
            if (isEdited && placement.mergesByField()) {
                gamma.putAll(byNewerAt(version));
            }
            return List.of(
                    version.job("alpha", note, byOlderAt(version)),
                    version.job("beta", note, byNewerAt(version)),
                    version.job("gamma", note, gamma));
        }
    }
}
