// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The keys of an application are not mistaken for names of the library. */
final class UnusualKeysTest extends TwoWriters {

    record Words(@MergeByKey Map<String, String> byKey) {}

    record Lists(
            @MergeByKey(valuesAs = Kind.REGISTER) Map<String, List<String>> whole,
            @MergeByKey(valuesAs = Kind.MOVABLE_LIST) Map<String, List<String>> movable) {}

    private static Map<String, String> allWith(String value) {
        Map<String, String> entries = new HashMap<>();
        List.of("", "\0", "\0a", "#copy:a", "@order", "@id", "@written").forEach(key -> entries.put(key, value));
        return entries;
    }

    @Test
    void json_showsAndChangesTheKeysOfTheRecord() {
        ann.write(new Words(allWith("old")));
        assertEquals(Map.of("byKey", allWith("old")), ann.toMap());

        ann.write(Map.of("byKey", allWith("new")));
        assertAgreeOn(new Words(allWith("new")));
    }

    @Test
    void entryThatCannotBeToldFromAFieldOfTheLibrary_isRefused() {
        assertThrows(
                IllegalArgumentException.class, () -> ann.write(new Lists(Map.of("#copy:a", List.of("b")), Map.of())));
        assertThrows(
                IllegalArgumentException.class, () -> ann.write(new Lists(Map.of(), Map.of("@order", List.of("b")))));
        assertFalse(ann.exists());
    }
}
