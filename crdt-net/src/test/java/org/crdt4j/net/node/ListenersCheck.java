// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.replica.Replica;

/** Listeners that apply each change to a copy have what their replica has, and are told of no change twice. */
final class ListenersCheck implements Checker {

    private static final List<String> SETS = List.of("tags", "short-lived-0");

    /** The copies of one opening of a replica. */
    private static final class Copies {

        private final Replica replica;
        private final Map<String, Set<Object>> sets = new HashMap<>();
        private final Map<Object, Object> prices = new HashMap<>();
        private int misfits;

        Copies(Replica replica) {
            this.replica = replica;
            for (String name : SETS) {
                Set<Object> copy = new HashSet<>();
                sets.put(name, copy);
                replica.set(name).onChange(copy::addAll, change -> apply(change.change(), copy));
            }
            prices.putAll(replica.map("prices").view());
            replica.map("prices").onChange(change -> {
                change.change()
                        .added()
                        .forEach((key, value) ->
                                expect(prices.put(key, value.after().orElseThrow()) == null));
                change.change()
                        .updated()
                        .forEach((key, value) ->
                                expect(prices.put(key, value.after().orElseThrow()) != null));
                change.change().removed().keySet().forEach(key -> expect(prices.remove(key) != null));
            });
        }

        private void apply(SetChange<Object> change, Set<Object> copy) {
            change.removed().forEach(element -> expect(copy.remove(element)));
            change.added().forEach(element -> expect(copy.add(element)));
        }

        /* what a listener throws is only counted */
        private void expect(boolean fits) {
            misfits += fits ? 0 : 1;
        }

        boolean areRight() {
            return misfits == 0
                    && prices.equals(replica.map("prices").view())
                    && SETS.stream()
                            .allMatch(name -> replica.set(name).snapshot().equals(sets.get(name)));
        }
    }

    private final Map<Integer, Copies> byPort = new HashMap<>();

    @Override
    public void observe(SimulatedSite site) {
        Copies copies = byPort.get(site.port);
        if (copies == null || copies.replica != site.replica()) {
            byPort.put(site.port, new Copies(site.replica()));
        } else if (!copies.areRight()) {
            throw new IllegalStateException(
                    "the listeners of " + site + " have " + copies.sets + " and " + copies.prices + " after "
                            + copies.misfits + " changes that did not fit, but it has " + site.values());
        }
    }
}
