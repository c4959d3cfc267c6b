// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.crdt4j.released.RecordStep.Action;

/**
 * Corrects the known wrong results in what a release shows after one step. Each correction applies only where the history has its cause, and
 * derives the right result from the JSON of that release. So any other difference from today's result remains.
 */
final class RecordCorrections {

    private static final String PRESENT = "{}";
    private static final String REFUSED = "throws IllegalStateException";
    private static final List<String> VIEWS = List.of("find", "read");

    /** What the registers and the other components of a record read as while they have no field. */
    private record Model(Map<String, String> registers, Map<String, String> others) {}

    private static final Model CUSTOMER = new Model(Map.of("name", "null", "level", "null", "credit", "0"), Map.of());
    private static final Model ALBUM = new Model(Map.of(), Map.of("photos", PRESENT, "views", "0"));
    private static final Model RECEIPT = new Model(Map.of("shop", "null", "buyer", "null"), Map.of());
    private static final Model SHOP = new Model(
            Map.of("title", "null"),
            Map.of("notes", "", "customers", PRESENT, "albums", PRESENT, "receipts", PRESENT, "tasks", PRESENT));

    private final RecordStep step;
    private final List<RecordStep> known;
    private final NavigableMap<String, String> shown;

    /* by path, with the outermost record last */
    private final Map<String, Model> records = new LinkedHashMap<>();

    private final Set<String> applied = new TreeSet<>();

    RecordCorrections(String model, List<RecordStep> history, RecordStep step, Map<String, String> released) {
        this.step = step;
        known = history.stream().filter(step::hasSeen).toList();
        shown = new TreeMap<>(released);
        records.putAll(Map.of("/owner", CUSTOMER, "/cover", ALBUM));
        for (String key : List.of("a", "b")) {
            records.putAll(Map.of("/customers/" + key, CUSTOMER, "/albums/" + key, ALBUM, "/receipts/" + key, RECEIPT));
        }
        records.put(
                "",
                Map.of("customer", CUSTOMER, "album", ALBUM, "receipt", RECEIPT).getOrDefault(model, SHOP));
    }

    /** Returns the names of the corrections that have changed something. */
    Set<String> applied() {
        return applied;
    }

    /** Returns the right result, given what the replica showed before the step and what it shows today. */
    Map<String, String> corrected(Map<String, String> before, Map<String, String> today) {
        if (step.action() == Action.KEEP && !before.containsKey("find") && "event".equals(shown.get("outcome"))) {
            correct("update without a change", () -> {
                shown.clear();
                shown.putAll(before);
                shown.put("outcome", "no event");
            });
        }
        if (isRemovedBesideAnEdit("")) {
            correct(
                    "null in JSON",
                    () -> RECEIPT.registers.keySet().forEach(name -> shown.remove("json/" + name, "null")));
            correct("emptied map", () -> dropEmptiedMaps(today));
        }
        List<String> remainders = records.keySet().stream()
                .filter(path -> shown.containsKey("json" + path) && isRemovedBesideAnEdit(path))
                .toList();
        List<String> halves = remainders.stream().filter(this::lacksARegister).toList();
        if (REFUSED.equals(shown.get("find")) && halves.stream().anyMatch(path -> RECEIPT.equals(records.get(path)))) {
            correct("unreadable document", () -> show(""));
        }
        if (shown.containsKey("find")) {
            correct(
                    "whole remainder",
                    () -> remainders.stream()
                            .filter(path -> !halves.contains(path) && !shown.containsKey("find" + path))
                            .forEach(this::show));
        }
        correct("half a record", () -> halves.forEach(this::hide));
        if (shown.containsKey("find") && (step.action() == Action.WRITE || step.action() == Action.WRITE_BACK)) {
            correct("remainder after a write", () -> {
                for (String path : halves) {
                    drop("json" + path);
                    shown.put("outcome", "event");
                }
                if (isRemovedBesideAnEdit("/tasks/a") || isRemovedBesideAnEdit("/tasks/b")) {
                    /* JSON does not show what is left of an item, so only the event shows that it was cleared. */
                    shown.replace("outcome", "no event", "event".equals(today.get("outcome")) ? "event" : "no event");
                }
            });
        }
        if (isRemovedBesideAnEdit("")
                && !shown.containsKey("find")
                && below("json").isEmpty()) {
            correct("deleted document without content", () -> drop("json"));
        }
        return shown;
    }

    private void correct(String name, Runnable correction) {
        Map<String, String> before = Map.copyOf(shown);
        correction.run();
        if (!shown.equals(before)) {
            applied.add(name);
        }
    }

    /* A new outermost record has only the key a. */
    private boolean isRemovedBesideAnEdit(String path) {
        return known.stream()
                .filter(removal -> removal.action() == Action.DELETE
                        || (removal.action() == Action.REMOVE && removal.path().equals(path))
                        || (removal.action() == Action.WRITE && path.endsWith("/b")))
                .anyMatch(removal -> known.stream()
                        .anyMatch(edit -> edits(edit, path) && !edit.hasSeen(removal) && !removal.hasSeen(edit)));
    }

    private static boolean edits(RecordStep step, String path) {
        return step.action() == Action.WRITE
                || ((step.action() == Action.EDIT || step.action() == Action.PUT)
                        && step.path().startsWith(path));
    }

    private boolean lacksARegister(String path) {
        return records.get(path).registers.keySet().stream()
                .anyMatch(name -> !shown.containsKey("json" + path + "/" + name));
    }

    private void dropEmptiedMaps(Map<String, String> today) {
        for (String map : List.of("/customers", "/albums", "/receipts")) {
            boolean isEmptied = below("json" + map).isEmpty()
                    && known.stream()
                            .anyMatch(each -> each.action() == Action.REMOVE
                                    && each.path().startsWith(map));
            if (isEmptied
                    && !today.containsKey("json" + map)
                    && shown.remove("json" + map) != null
                    && below("json").isEmpty()) {
                drop("json");
                drop("find");
            }
        }
    }

    private void show(String path) {
        for (String view : VIEWS) {
            shown.put(view + path, PRESENT);
            Map.copyOf(below("json" + path))
                    .forEach((key, value) -> shown.put(view + key.substring("json".length()), value));
            records.forEach((inner, model) -> {
                if (inner.startsWith(path) && shown.containsKey(view + inner)) {
                    model.others.forEach((name, empty) -> shown.putIfAbsent(view + inner + "/" + name, empty));
                    model.registers.forEach((name, empty) -> shown.putIfAbsent(view + inner + "/" + name, empty));
                }
            });
        }
    }

    /* An absent document is read as a record of defaults, if its constructor accepts these. */
    private void hide(String path) {
        VIEWS.forEach(view -> drop(view + path));
        Model model = records.get(path);
        if (path.isEmpty() && model.equals(RECEIPT)) {
            shown.put("read", REFUSED);
        } else if (path.isEmpty()) {
            shown.put("read", PRESENT);
            model.registers.forEach((name, empty) -> shown.put("read/" + name, empty));
            model.others.forEach((name, empty) -> shown.put("read/" + name, empty));
        }
    }

    private void drop(String key) {
        shown.remove(key);
        below(key).clear();
    }

    private Map<String, String> below(String key) {
        return shown.subMap(key + "/", key + "/" + Character.MAX_VALUE);
    }
}
