// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.failures;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.set.AddWinsSet;

/** Uses values that break the rules of the manual, in objects of their own. These objects may be lost, but no others. */
final class FaultyValues {

    /** A key whose {@code equals} throws if it has no name, unless it is compared with itself. */
    record Nameless(int number, String name) {
        @Override
        public boolean equals(Object other) {
            return other == this || (other instanceof Nameless key && number == key.number && name.equals(key.name));
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    /** A key whose {@code hashCode} throws after it was decoded. */
    static final class Forgetful {
        transient String name;
        int number;

        @Override
        public boolean equals(Object other) {
            return other instanceof Forgetful key && number == key.number;
        }

        @Override
        public int hashCode() {
            return name.hashCode() + number;
        }
    }

    private record Use(
            String name, BiConsumer<ReplicaObjects, Object> add, BiConsumer<ReplicaObjects, Object> remove) {}

    private static final List<Use> USES = List.of(
            new Use(
                    "set",
                    (at, key) -> at.set("bad/set").add(key),
                    (at, key) -> at.set("bad/set").remove(key)),
            new Use(
                    "batch",
                    (at, key) -> at.set("bad/batch").addAll(List.of("a", key, "z")),
                    (at, key) -> at.set("bad/batch").clear()),
            new Use(
                    "removeWins",
                    (at, key) -> at.removeWinsSet("bad/wins").add(key),
                    (at, key) -> at.removeWinsSet("bad/wins").remove(key)),
            new Use(
                    "twoPhase",
                    (at, key) -> at.twoPhaseSet("bad/two").add(key),
                    (at, key) -> at.twoPhaseSet("bad/two").remove(key)),
            new Use(
                    "keys",
                    (at, key) -> at.map("bad/keys").put(key, 1),
                    (at, key) -> at.map("bad/keys").clear()),
            new Use(
                    "values",
                    (at, key) -> at.map("bad/values").put(1, key),
                    (at, key) -> at.map("bad/values").remove(1)),
            new Use(
                    "counters",
                    (at, key) -> at.counterMap("bad/counters").increment(key),
                    (at, key) -> at.counterMap("bad/counters").remove(key)),
            new Use(
                    "nested",
                    (at, key) -> at.mapOf("bad/nested", AddWinsSet.type()).update(1, set -> set.add(key)),
                    (at, key) -> at.mapOf("bad/nested", AddWinsSet.type()).update(1, set -> set.remove(key))),
            new Use(
                    "field",
                    (at, key) -> at.document("bad/field")
                            .update(it -> it.at("a", "b").add(key)),
                    (at, key) -> at.document("bad/field").clear()));

    private final Random random;
    private final List<Object> reused = new ArrayList<>(List.of(0));
    private final List<Object> keys = new ArrayList<>(List.of("good"));
    private final List<Use> uses;

    FaultyValues(Random random) {
        this.random = random;
        uses = random.ints(3, 0, USES.size()).mapToObj(USES::get).toList();
        int kind = random.nextInt(3);
        for (int number = 0; number < 3; number++) {
            Forgetful forgetful = new Forgetful();
            forgetful.name = "key";
            forgetful.number = number;
            keys.add(kind == 0 ? reused : kind == 1 ? new Nameless(number, null) : forgetful);
        }
    }

    /** Makes one call, which may fail, and adds it to a history. */
    void call(ReopeningLaw.Way way, List<String> history) {
        Use use = uses.get(random.nextInt(uses.size()));
        Object key = keys.get(random.nextInt(keys.size()));
        boolean adds = random.nextInt(4) > 0;
        boolean isTransaction = random.nextInt(4) == 0;
        reused.set(0, random.nextInt(20) == 0 ? new Object() : random.nextInt(5));
        history.add("faulty " + use.name + (adds ? " adds " : " removes ")
                + (key instanceof Forgetful each ? "forgetful " + each.number : key)
                + (isTransaction ? " in a transaction" : ""));
        Consumer<ReplicaObjects> change = at -> (adds ? use.add : use.remove).accept(at, key);
        try {
            if (isTransaction) {
                way.transaction(change);
            } else {
                change.accept(way.objects());
            }
        } catch (RuntimeException failure) {
            history.add("failed with " + failure);
            way.recover();
        }
    }
}
