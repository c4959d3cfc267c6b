// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.inspect;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SeenObjectsTest {
    @Test
    void equalObjects_areEachNewOnce() {
        List<?> objects = Stream.generate(ArrayList<String>::new).limit(50_000).toList();
        SeenObjects seen = new SeenObjects();
        objects.forEach(object -> assertTrue(seen.add(object)));
        objects.forEach(object -> assertFalse(seen.add(object)));
    }
}
