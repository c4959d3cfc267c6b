// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.inspect;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.replica.Explanation;
import org.crdt4j.replica.large.LargeRow;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.DottedEntry;
import org.crdt4j.replica.store.FrozenValue;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectNames;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.unreadable.UnreadableEntry;

/** Describes the state of objects, for debugging. Guarded by the replica's lock. */
public final class Explanations {

    private static final int MAX_VALUE_CHARACTERS = 200;

    private final ReplicaState state;

    public Explanations(ReplicaState state) {
        this.state = state;
    }

    /** Takes a snapshot of an object. Describing it takes as long as encoding it, and needs no lock. */
    public Supplier<Explanation> of(ObjectEntry<?, ?, ?> entry) {
        Set<String> together = new TreeSet<>(state.history()
                .atomic()
                .unit(entry.name(), VersionVector.empty())
                .names());
        together.remove(entry.name());
        together.removeIf(ObjectNames::isInternal);
        List<Exception> failures = new ArrayList<>();
        LongSupplier size = bytes(entry, failures);
        Supplier<String> text = text(entry);
        Supplier<List<Explanation.Origin>> origins = origins(entry, state.version());
        int pending = entry.operations().map(operations -> operations.pending()).orElse(0);
        CausalContext missing =
                entry.operations().map(operations -> operations.missing()).orElse(CausalContext.empty());
        return () -> {
            long bytes = size.getAsLong();
            String value = failures.isEmpty()
                    ? text.get()
                    : text.get() + " (not sent to peers, as something in it cannot be encoded: "
                            + failures.get(0).getMessage() + ")";
            String name = ObjectNames.shown(entry.name());
            return new Explanation(name, entry.type().name(), value, bytes, origins.get(), pending, missing, together);
        };
    }

    /** Takes a snapshot of an object. The result reports its type and its size, and needs no lock. */
    public Consumer<ObjLongConsumer<String>> sizeOf(ObjectEntry<?, ?, ?> entry) {
        LongSupplier size = bytes(entry, new ArrayList<>());
        return receiver -> receiver.accept(entry.type().name(), size.getAsLong());
    }

    private LongSupplier bytes(ObjectEntry<?, ?, ?> entry, List<Exception> failures) {
        if (entry instanceof UnreadableEntry unreadable) {
            long kept = unreadable.messages().bytes();
            return () -> kept;
        }
        Iterator<Message.Row> pieces = LargeRow.of(entry, VersionVector.empty(), state.codec(), failures::add);
        return () -> {
            long bytes = 0;
            while (pieces.hasNext()) {
                bytes += pieces.next().content().length;
            }
            return bytes;
        };
    }

    private Supplier<String> text(ObjectEntry<?, ?, ?> entry) {
        if (entry instanceof UnreadableEntry unreadable) {
            String reason = "(" + unreadable.refusal().getMessage() + ")";
            return () -> reason;
        }
        FrozenValue frozen = FrozenValue.of(entry, state);
        return () -> {
            try {
                return PrintableText.of(frozen.value().get(), MAX_VALUE_CHARACTERS);
            } catch (ArithmeticException tooLarge) {
                return "(" + tooLarge.getMessage() + ")";
            }
        };
    }

    private static Supplier<List<Explanation.Origin>> origins(ObjectEntry<?, ?, ?> entry, VersionVector version) {
        DotStore<?> store = entry instanceof DottedEntry ? (DotStore<?>) entry.content() : DotSet.empty();
        VersionVector clock = entry.clock().vector();
        return () -> {
            Map<ReplicaId, Long> dots = new HashMap<>();
            store.forEachDot((origin, counter) -> dots.merge(origin, 1L, Long::sum));
            List<Explanation.Origin> origins = new ArrayList<>();
            clock.forEach((origin, event) -> origins.add(
                    new Explanation.Origin(origin, event, dots.getOrDefault(origin, 0L), version.get(origin))));
            return List.copyOf(origins);
        };
    }
}
