// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.document.Document;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.MultiMap;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.RemoveWinsSet;
import org.junit.jupiter.api.Test;

/** A serializer returns a delta without its type arguments, so a program can give it to an object of another type. */
final class DeltasOfOtherTypesTest {

    private record Subject<T extends CausalCrdt<?, ?>>(Supplier<T> factory, Function<T, Causal<?>> change) {

        List<Causal<?>> deltas() {
            T object = factory.get();
            return List.of(change.apply(object), object.state());
        }
    }

    private static final List<Subject<?>> KEYED = List.of(
            new Subject<AddWinsSet<String>>(AddWinsSet::new, set -> set.add("a")),
            new Subject<RemoveWinsSet<String>>(RemoveWinsSet::new, set -> set.add("a")),
            new Subject<LastWriterWinsMap<String, String>>(LastWriterWinsMap::new, map -> map.put("a", "b")),
            new Subject<CounterMap<String>>(CounterMap::new, map -> map.increment("a", 1)),
            new Subject<MultiMap<String, String>>(MultiMap::new, map -> map.put("a", "b")),
            new Subject<Document>(Document::new, document -> document.at("a").assign("b")));

    @Test
    void setOrMap_refusesTheDeltaOfAnotherOne_andStaysAsItWas() {
        for (Subject<?> receiver : KEYED) {
            for (Subject<?> sender : KEYED) {
                for (Causal<?> delta : sender.deltas()) {
                    if (KEYED.indexOf(sender) == KEYED.indexOf(receiver)) {
                        assertTrue(StandaloneMerge.join(receiver.factory.get(), delta));
                    } else {
                        assertRefuses(receiver.factory.get(), delta);
                    }
                }
            }
            assertRefuses(receiver.factory.get(), new Text().append("a"));
        }
    }

    private static void assertRefuses(CausalCrdt<?, ?> object, Causal<?> delta) {
        Causal<?> before = object.state();
        String message = assertThrows(
                        IncompatibleTypeException.class,
                        () -> StandaloneMerge.join(object, delta),
                        object + " and " + delta)
                .getMessage();
        assertTrue(message.contains(object.getClass().getSimpleName()), message);
        assertEquals(before, object.state());
    }
}
