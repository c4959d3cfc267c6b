// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.internal.ReadOnlySet;
import org.crdt4j.replica.inspect.HeapSize;
import org.junit.jupiter.api.Test;

/** A decoded set of a few simple elements has no hash table, and behaves like a set that has one. */
final class SmallSetsTest {

    private static Set<String> decoded(Set<String> set) {
        WireFormat<Set<String>> format = WireFormat.value();
        return Codec.standard().decode(format, Codec.standard().encode(format, set));
    }

    private static String serialized(Object value) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(value);
        }
        return HexFormat.of().formatHex(bytes.toByteArray());
    }

    @Test
    void decodedSet_hasTheOrderOfItsBytes_andTheBehaviourOfAHashedSet() throws IOException {
        List<String> names = List.of("z", "eu", "us", "tax", "bank", "shop", "fraud", "stock", "carrier", "customs");
        for (int size = 2; size <= names.size(); size++) {
            Set<String> hashed = new ReadOnlySet<>(new LinkedHashSet<>(names.subList(0, size)));
            Set<String> set = decoded(Set.copyOf(hashed));
            assertEquals(names.subList(0, size), List.copyOf(set));
            assertEquals(names.subList(0, size), set.stream().toList());
            assertEquals(hashed, set);
            assertEquals(set, hashed);
            assertEquals(hashed.hashCode(), set.hashCode());
            assertEquals(
                    hashed.spliterator().characteristics(), set.spliterator().characteristics());
            assertEquals(serialized(hashed), serialized(set));
            assertFalse(set.contains(null));
            assertFalse(set.contains("other"));
            assertThrows(UnsupportedOperationException.class, () -> set.remove("z"));
        }
    }

    @Test
    void twoNames_takeLessHeapThanAHashTable() {
        Set<String> set = decoded(Set.of("bank", "fraud"));
        long saved = HeapSize.ofValue(new ReadOnlySet<>(new LinkedHashSet<>(set))) - HeapSize.ofValue(set);
        assertTrue(saved > 100, saved + " bytes");
    }

    @Test
    void equalElements_countOnce() {
        assertEquals(List.of("b", "a"), List.copyOf(ReadOnlySet.distinctOf(List.of("b", "a", "b"))));
    }
}
