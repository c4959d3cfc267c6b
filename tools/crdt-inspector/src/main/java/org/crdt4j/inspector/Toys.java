// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspector;

import static org.crdt4j.inspector.Toy.OBJECT;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedExtremeRegister;
import org.crdt4j.replica.ReplicatedSet;

/** The types of the playground; the sets, flags and registers are defined here. */
final class Toys {

    static final ReplicaId A = ReplicaId.of(1);
    static final ReplicaId B = ReplicaId.of(2);

    static final List<Toy> ALL = all();

    static final String ENTRY = "key=value";
    static final String ELEMENT = "element";
    static final String NUMBER = "number";
    static final String NOTHING = "(nothing)";

    private Toys() {}

    private static List<Toy> all() {
        List<Toy> toys = new ArrayList<>(sets());
        toys.addAll(CounterToys.counters());
        toys.addAll(flags());
        toys.addAll(registers());
        toys.addAll(MapToys.all());
        toys.addAll(SequenceToys.all());
        toys.addAll(ApplicationToys.all());
        toys.addAll(CounterToys.sketches());
        return List.copyOf(toys);
    }

    private static List<Toy> sets() {
        return List.of(
                set(
                        "set",
                        "Set (add wins)",
                        "An add wins over a remove that has not seen it.",
                        replica -> replica.set(OBJECT)),
                set(
                        "remove-wins-set",
                        "Set (remove wins)",
                        "A remove wins over an add that has not seen it.",
                        replica -> replica.removeWinsSet(OBJECT)),
                set(
                        "lww-set",
                        "Set (last writer wins)",
                        "Of an add and a remove of the same element, the later one wins, by the clocks.",
                        replica -> replica.lastWriterWinsSet(OBJECT)),
                set(
                        "two-phase-set",
                        "Set (two phases)",
                        "A removed element can never be added again.",
                        replica -> replica.twoPhaseSet(OBJECT),
                        "a add x",
                        "link cut",
                        "b remove x",
                        "link heal",
                        "a add x"),
                Toy.of("grow-only-set", "Set (only grows)", "Elements are never removed.")
                        .verb(
                                "add",
                                ELEMENT,
                                (replica, text) -> replica.growOnlySet(OBJECT).add(text))
                        .shows(
                                replica -> sorted(
                                        replica.<String>growOnlySet(OBJECT).snapshot()),
                                "link cut",
                                "a add x",
                                "b add y",
                                "link heal"));
    }

    private static Toy set(String id, String title, String rule, Function<Replica, ReplicatedSet<String>> of) {
        return set(id, title, rule, of, "a add x", "link cut", "a add x", "b remove x", "link heal");
    }

    private static Toy set(
            String id, String title, String rule, Function<Replica, ReplicatedSet<String>> of, String... story) {
        return Toy.of(id, title, rule)
                .verb("add", ELEMENT, (replica, text) -> of.apply(replica).add(text))
                .verb("remove", ELEMENT, (replica, text) -> of.apply(replica).remove(text))
                .verb("clear", "", (replica, text) -> of.apply(replica).clear())
                .shows(replica -> sorted(of.apply(replica).snapshot()), story);
    }

    private static List<Toy> flags() {
        return List.of(
                Toy.of("flag", "Flag (enable wins)", "Enabling wins over disabling that has not seen it.")
                        .verb(
                                "enable",
                                "",
                                (replica, text) -> replica.flag(OBJECT).enable())
                        .verb(
                                "disable",
                                "",
                                (replica, text) -> replica.flag(OBJECT).disable())
                        .shows(
                                replica -> onOrOff(replica.flag(OBJECT).isEnabled()),
                                "link cut",
                                "a enable",
                                "b disable",
                                "link heal"),
                Toy.of("disable-wins-flag", "Flag (disable wins)", "Disabling wins over enabling that has not seen it.")
                        .verb(
                                "enable",
                                "",
                                (replica, text) ->
                                        replica.disableWinsFlag(OBJECT).enable())
                        .verb(
                                "disable",
                                "",
                                (replica, text) ->
                                        replica.disableWinsFlag(OBJECT).disable())
                        .shows(
                                replica ->
                                        onOrOff(replica.disableWinsFlag(OBJECT).isEnabled()),
                                "a enable",
                                "link cut",
                                "a enable",
                                "b disable",
                                "link heal"),
                Toy.of("grow-only-flag", "Flag (stays on)", "Once enabled, it cannot be disabled.")
                        .verb(
                                "enable",
                                "",
                                (replica, text) -> replica.growOnlyFlag(OBJECT).enable())
                        .shows(
                                replica -> onOrOff(replica.growOnlyFlag(OBJECT).isEnabled()),
                                "link cut",
                                "a enable",
                                "b enable",
                                "link heal"));
    }

    private static List<Toy> registers() {
        return List.of(
                Toy.of(
                                "register",
                                "Register (last writer wins)",
                                "The later write wins, by the clocks; the other one is lost.")
                        .verb(
                                "assign",
                                "text",
                                (replica, text) -> replica.register(OBJECT).assign(text))
                        .verb(
                                "clear",
                                "",
                                (replica, text) -> replica.register(OBJECT).clear())
                        .shows(
                                replica ->
                                        replica.<String>register(OBJECT).value().orElse(NOTHING),
                                "link cut",
                                "a assign red",
                                "b assign blue",
                                "link heal"),
                Toy.of(
                                "multi-value-register",
                                "Register (keeps all)",
                                "Concurrent writes are all kept, until the next write replaces them.")
                        .verb(
                                "assign",
                                "text",
                                (replica, text) ->
                                        replica.multiValueRegister(OBJECT).assign(text))
                        .verb(
                                "clear",
                                "",
                                (replica, text) ->
                                        replica.multiValueRegister(OBJECT).clear())
                        .shows(
                                replica -> sorted(replica.<String>multiValueRegister(OBJECT)
                                        .values()),
                                "link cut",
                                "a assign red",
                                "b assign blue",
                                "link heal"),
                extreme(
                        "max-register",
                        "Register (the greatest)",
                        "The greatest number ever written, in any order.",
                        replica -> replica.maxRegister(OBJECT)),
                extreme(
                        "min-register",
                        "Register (the least)",
                        "The least number ever written, in any order.",
                        replica -> replica.minRegister(OBJECT)));
    }

    private static Toy extreme(
            String id, String title, String rule, Function<Replica, ReplicatedExtremeRegister<Long>> of) {
        return Toy.of(id, title, rule)
                .verb("assign", NUMBER, (replica, text) -> of.apply(replica).assign(number(text)))
                .shows(
                        replica ->
                                of.apply(replica).value().map(String::valueOf).orElse(NOTHING),
                        "link cut",
                        "a assign 7",
                        "b assign 5",
                        "link heal");
    }

    private static String sorted(Collection<String> elements) {
        return new TreeSet<>(elements).toString();
    }

    static String sorted(Map<String, ?> entries) {
        return new TreeMap<>(entries).toString();
    }

    private static String onOrOff(boolean on) {
        return on ? "on" : "off";
    }

    static long number(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("not a number: " + text, e);
        }
    }

    static String key(String entry) {
        return entry.substring(0, equalsIn(entry));
    }

    static String value(String entry) {
        return entry.substring(equalsIn(entry) + 1);
    }

    private static int equalsIn(String entry) {
        int equals = entry.indexOf('=');
        if (equals < 1) {
            throw new IllegalArgumentException("not of the form key=value: " + entry);
        }
        return equals;
    }
}
