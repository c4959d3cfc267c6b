// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/** The servers and clients of one test. Closing it closes those that are still open. */
final class Processes implements AutoCloseable {
    private final Deque<AnySpaces> all = new ArrayDeque<>();

    AnySpaces of(ReleasedVersion release) {
        all.push(release.start(AnySpaces.class, SpacesProgram.class));
        return all.element();
    }

    AnySpaces ofToday() {
        all.push(new SpacesProgram());
        return all.element();
    }

    /** Compares the objects one by one, since all values together are too long for a failure message. */
    static void assertValues(Map<String, String> expected, Map<String, String> actual) {
        assertEquals(expected.keySet(), actual.keySet());
        expected.forEach((name, value) -> assertEquals(value, actual.get(name), name));
    }

    @Override
    public void close() {
        all.forEach(AnySpaces::close);
    }
}
