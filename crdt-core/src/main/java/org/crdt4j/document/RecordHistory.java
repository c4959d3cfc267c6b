// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.crdt.DeclaredChanges;
import org.jspecify.annotations.Nullable;

/**
 * What the declared history of a record means for its fields in a document.
 *
 * <p>A component is written under its first name, so all versions of the record use one field. If an earlier component has that first name
 * too, the position in the history is appended, as in {@code age#4}.
 *
 * <p>Releases up to 0.3.0 ignored the history and wrote each component under its name at that time, so a component is read from its later
 * names too. If a later name is the first name of another component, only the rest of the document can tell which of them is meant: see
 * {@link #usesLatestNames}.
 */
final class RecordHistory {

    /** The field that keeps a document on the latest names, even if the fields that showed this are removed. */
    static final String LATEST_NAMES = "#latest-names";

    /**
     * Where a component is stored.
     *
     * @param names the names of its fields, beginning with the one that is written
     * @param latestNames the same in a document that {@linkplain #usesLatestNames uses the latest names}
     * @param replacesRemoved whether it was added under the name of a removed component, whose field releases up to 0.3.0 used for both
     * @param whereAbsent the declared value of an added component in older data
     */
    record Entry(
            List<String> names,
            List<String> latestNames,
            boolean replacesRemoved,
            @Nullable Object whereAbsent) {}

    private final List<DeclaredChanges.Component> declared;

    /* the index of the component that is written under a name */
    private final Map<String, Integer> owners = new HashMap<>();
    private final Map<String, Entry> entries = new HashMap<>();
    private final Map<String, Object> standIns = new LinkedHashMap<>();
    private final List<String> signsOfLatestNames = new ArrayList<>();

    RecordHistory(List<DeclaredChanges.Component> declared) {
        this.declared = declared;
        List<String> written = new ArrayList<>();
        for (DeclaredChanges.Component component : declared) {
            String first = component.names().get(0);
            String name = owners.containsKey(first) ? first + "#" + (written.size() + 1) : first;
            owners.put(name, written.size());
            written.add(name);
        }
        for (int index = 0; index < declared.size(); index++) {
            DeclaredChanges.Component component = declared.get(index);
            Object substitute = component.substitute();
            if (component.exists()) {
                add(component, written.get(index));
            } else if (substitute != null) {
                standIns.put(written.get(index), substitute);
            }
        }
    }

    private void add(DeclaredChanges.Component component, String written) {
        String latest = latestName(component);
        List<String> names = new ArrayList<>(List.of(written));
        for (String name : component.names()) {
            if (!owners.containsKey(name) && !names.contains(name) && !isLatestNameOfAnother(name, component)) {
                names.add(name);
            }
        }
        List<String> latestNames = new ArrayList<>(names);
        Integer owner = owners.get(latest);
        boolean isOwnedByRemoved = owner != null && !declared.get(owner).exists();
        if (isLatestNameOfAnother(written, component)) {
            latestNames.remove(written);
            if (names.contains(latest)) {
                signsOfLatestNames.addAll(List.of(latest, LATEST_NAMES));
            }
        }
        if (!isOwnedByRemoved || latestNames.isEmpty()) {
            latestNames.remove(latest);
            latestNames.add(0, latest);
        }
        boolean replacesRemoved = isOwnedByRemoved && component.names().get(0).equals(latest);
        entries.put(
                latest,
                new Entry(List.copyOf(names), List.copyOf(latestNames), replacesRemoved, component.substitute()));
    }

    private static String latestName(DeclaredChanges.Component component) {
        return component.names().get(component.names().size() - 1);
    }

    private boolean isLatestNameOfAnother(String name, DeclaredChanges.Component component) {
        return !name.equals(latestName(component))
                && declared.stream()
                        .anyMatch(other -> other.exists() && latestName(other).equals(name));
    }

    /** Returns where a component of the record is stored. */
    Entry of(String component) {
        Entry entry = entries.get(component);
        return entry != null ? entry : new Entry(List.of(component), List.of(component), false, null);
    }

    /** Returns the values that older versions have to find for the removed components, by the names of their fields. */
    Map<String, Object> standIns() {
        return standIns;
    }

    /** Returns whether any document can need {@link #usesLatestNames} or {@link #standIns}. */
    boolean dependsOnDocument() {
        return !signsOfLatestNames.isEmpty() || !standIns.isEmpty();
    }

    /**
     * Returns whether a release up to 0.3.0 has written a document after one component was renamed and another took its name. The new name of
     * the first shows this, as later releases do not write it. Such a document keeps using the latest names.
     */
    boolean usesLatestNames(List<Document> documents) {
        for (String name : signsOfLatestNames) {
            if (documents.stream().anyMatch(document -> !document.kindsOf(name).isEmpty())) {
                return true;
            }
        }
        return false;
    }
}
