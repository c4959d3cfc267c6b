// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The results of joins of sets and maps share their entries. */
final class SharedLatticeValuesTest {

    private final Lattice<Map<Integer, Set<Integer>>> lattice = new MapLattice<>(Lattice.union());

    @Test
    void laterJoins_leaveEarlierResultsAlone() {
        List<Map<Integer, Set<Integer>>> results = new ArrayList<>();
        Map<Integer, Set<Integer>> value = lattice.bottom();
        for (int step = 0; step < 300; step++) {
            value = lattice.join(value, Map.of(step * step % 101, Set.of(step)));
            lattice.join(value, Map.of(1, Set.of(-1)));
            results.add(value);
        }
        Map<Integer, Set<Integer>> expected = new HashMap<>();
        for (int step = 0; step < 300; step++) {
            expected.computeIfAbsent(step * step % 101, key -> new HashSet<>()).add(step);
            assertEquals(expected, results.get(step));
            assertEquals(expected.hashCode(), results.get(step).hashCode());
        }
    }

    @Test
    void results_cannotBeChanged() {
        Map<Integer, Set<Integer>> value = lattice.join(lattice.bottom(), Map.of(1, Set.of(2)));
        assertThrows(UnsupportedOperationException.class, value::clear);
        assertThrows(UnsupportedOperationException.class, () -> value.remove(1));
        assertThrows(UnsupportedOperationException.class, () -> value.replaceAll((key, old) -> old));
        assertThrows(UnsupportedOperationException.class, () -> value.get(1).remove(2));
    }
}
