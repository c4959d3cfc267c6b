// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit.store;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.testkit.LawViolation;

/**
 * Checks that a {@link Store} does what its documentation says, also for several threads at once. It needs no test framework.
 *
 * <p>The laws cannot crash or restore your database. Test that yourself.
 */
@SuppressWarnings("exports") // only users of crdt-spaces come here, and the others must not need it to compile
public final class StoreLaws {
    interface Rule {
        void check(Trial trial) throws Exception;
    }

    private final Supplier<? extends Store> stores;
    private final Map<String, Rule> rules = new LinkedHashMap<>();

    private StoreLaws(Supplier<? extends Store> stores) {
        this.stores = stores;
        LogRules.addTo(rules);
        LeaseRules.addTo(rules);
        MarkRules.addTo(rules);
        NewsRules.addTo(rules);
    }

    /**
     * Returns the laws for a kind of store.
     *
     * @param stores returns a new, empty store for each law, which closes it
     */
    public static StoreLaws of(Supplier<? extends Store> stores) {
        return new StoreLaws(stores);
    }

    /** Returns the names of the laws, to make a test of each. */
    public List<String> names() {
        return List.copyOf(rules.keySet());
    }

    /**
     * Checks all laws.
     *
     * @throws LawViolation at the first that does not hold
     */
    public void check() {
        names().forEach(this::check);
    }

    /**
     * Checks one law.
     *
     * @throws LawViolation if it does not hold
     */
    public void check(String name) {
        Rule rule = rules.get(name);
        if (rule == null) {
            throw new IllegalArgumentException("there is no law " + name + ", only " + names());
        }
        try (Store store = stores.get()) {
            rule.check(new Trial(name, store));
        } catch (Exception failure) {
            LawViolation violation = new LawViolation(name, "no call fails", "no exception", failure);
            violation.addSuppressed(failure);
            throw violation;
        }
    }
}
