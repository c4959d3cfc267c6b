// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.inspect;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.replica.Explanation;
import org.crdt4j.replica.large.LargeRow;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.EventHistory;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectNames;
import org.crdt4j.replica.store.Received;
import org.crdt4j.replica.store.ReplicaSettings;
import org.crdt4j.replica.unreadable.UnreadableEntry;

/** Describes the state of objects, for debugging. Guarded by the replica's lock. */
public final class Explanations {

    private static final int MAX_VALUE_CHARACTERS = 200;

    private final ReplicaSettings settings;
    private final Received received;
    private final EventHistory history;

    public Explanations(ReplicaSettings settings, Received received, EventHistory history) {
        this.settings = settings;
        this.received = received;
        this.history = history;
    }

    /** Describes an object; takes as long as encoding it. */
    public Explanation of(ObjectEntry<?, ?, ?> entry) {
        Set<String> together = new TreeSet<>(
                history.atomic().unit(entry.name(), VersionVector.empty()).names());
        together.remove(entry.name());
        together.removeIf(ObjectNames::isInternal);
        List<Exception> failures = new ArrayList<>();
        long bytes = bytes(entry, failures);
        return new Explanation(
                ObjectNames.shown(entry.name()),
                entry.type().name(),
                failures.isEmpty()
                        ? text(entry)
                        : text(entry) + " (not sent to peers, as something in it cannot be encoded: "
                                + failures.get(0).getMessage() + ")",
                bytes,
                origins(entry, received.version()),
                entry.operations().map(operations -> operations.pending()).orElse(0),
                entry.operations().map(operations -> operations.missing()).orElse(CausalContext.empty()),
                together);
    }

    private long bytes(ObjectEntry<?, ?, ?> entry, List<Exception> failures) {
        if (entry instanceof UnreadableEntry unreadable) {
            return unreadable.messages().bytes();
        }
        long bytes = 0;
        Iterator<Message.Row> pieces = LargeRow.of(entry, VersionVector.empty(), settings.codec(), failures::add);
        while (pieces.hasNext()) {
            bytes += pieces.next().content().length;
        }
        return bytes;
    }

    private static String text(ObjectEntry<?, ?, ?> entry) {
        if (entry instanceof UnreadableEntry unreadable) {
            return "(" + unreadable.refusal().getMessage() + ")";
        }
        try {
            Object value = entry.hold(Crdt::value);
            String text = PrintableText.of(value);
            return text.length() <= MAX_VALUE_CHARACTERS ? text : text.substring(0, MAX_VALUE_CHARACTERS) + "...";
        } catch (ArithmeticException tooLarge) {
            return "(" + tooLarge.getMessage() + ")";
        }
    }

    private static List<Explanation.Origin> origins(ObjectEntry<?, ?, ?> entry, VersionVector version) {
        Map<ReplicaId, Long> dots = new HashMap<>();
        entry.forEachDot((origin, counter) -> dots.merge(origin, 1L, Long::sum));
        List<Explanation.Origin> origins = new ArrayList<>();
        entry.clock()
                .vector()
                .forEach((origin, event) -> origins.add(
                        new Explanation.Origin(origin, event, dots.getOrDefault(origin, 0L), version.get(origin))));
        return List.copyOf(origins);
    }
}
