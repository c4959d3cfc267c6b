// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpGrowOnlySet;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpRemoveWinsSet;
import org.crdt4j.op.OpReplica;
import org.crdt4j.op.OpTwoPhaseSet;
import org.crdt4j.set.GrowOnlySet;
import org.crdt4j.set.TwoPhaseSet;
import org.junit.jupiter.api.Test;

/** In these types, {@code isEmpty()} ignores tombstones, and is no property in JSON. */
final class EmptinessTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void plainGrowOnlySet() throws IOException {
        var set = new GrowOnlySet<Integer>();
        assertTrue(set.isEmpty());
        set.add(1);
        assertFalse(set.isEmpty());
        assertEquals("[1]", JSON.writeValueAsString(set));
    }

    @Test
    void plainTwoPhaseSet() throws IOException {
        var set = new TwoPhaseSet<Integer>();
        set.add(1);
        assertFalse(set.isEmpty());
        set.remove(1);
        assertTrue(set.isEmpty());
        assertEquals("[]", JSON.writeValueAsString(set));
    }

    @Test
    void opAddWinsSet() throws IOException {
        var copy = new OpReplica<>(OpAddWinsSet.<Integer>type());
        assertTrue(copy.object().isEmpty());
        copy.update(it -> it.add(1));
        assertFalse(copy.object().isEmpty());
        assertEquals("[1]", JSON.writeValueAsString(copy.object()));
        copy.update(it -> it.remove(1));
        assertTrue(copy.object().isEmpty());
    }

    @Test
    void opRemoveWinsSet() throws IOException {
        var copy = new OpReplica<>(OpRemoveWinsSet.<Integer>type());
        assertTrue(copy.object().isEmpty());
        copy.update(it -> it.add(1));
        assertFalse(copy.object().isEmpty());
        assertEquals("[1]", JSON.writeValueAsString(copy.object()));
        copy.update(it -> it.remove(1));
        assertTrue(copy.object().isEmpty());
    }

    @Test
    void opTwoPhaseSet() throws IOException {
        var copy = new OpReplica<>(OpTwoPhaseSet.<Integer>type());
        assertTrue(copy.object().isEmpty());
        copy.update(it -> it.add(1));
        assertFalse(copy.object().isEmpty());
        assertEquals("[1]", JSON.writeValueAsString(copy.object()));
        copy.update(it -> it.remove(1));
        assertTrue(copy.object().isEmpty());
    }

    @Test
    void opGrowOnlySet() throws IOException {
        var copy = new OpReplica<>(OpGrowOnlySet.<Integer>type());
        assertTrue(copy.object().isEmpty());
        copy.update(it -> it.add(1));
        assertFalse(copy.object().isEmpty());
        assertEquals("[1]", JSON.writeValueAsString(copy.object()));
    }

    @Test
    void opLastWriterWinsMap() throws IOException {
        var copy = new OpReplica<>(OpLastWriterWinsMap.<Integer, Integer>type());
        assertTrue(copy.object().isEmpty());
        copy.update(it -> it.put(1, 2));
        assertFalse(copy.object().isEmpty());
        assertEquals("{\"1\":2}", JSON.writeValueAsString(copy.object()));
        copy.update(it -> it.remove(1));
        assertTrue(copy.object().isEmpty());
    }

    @Test
    void opCounterMap() throws IOException {
        var copy = new OpReplica<>(OpCounterMap.<Integer>type());
        assertTrue(copy.object().isEmpty());
        copy.update(it -> it.increment(1, 2));
        assertFalse(copy.object().isEmpty());
        assertEquals("{\"1\":2}", JSON.writeValueAsString(copy.object()));
        copy.update(it -> it.decrement(1, 2));
        assertFalse(copy.object().value().isEmpty());
        assertFalse(copy.object().isEmpty());
    }
}
