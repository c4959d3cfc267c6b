// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.internal.OnDemand;

/**
 * A set of strings in which the library keeps data of its own. It spreads like any other object, even through replicas that do not know what it
 * means. Each string is parsed once. Malformed ones are ignored: a faulty member or a later release may have added them. Guarded by the
 * replica's lock.
 *
 * @param <R> the meaning of a string
 */
public final class InternalSet<R> {

    private final ObjectStore objects;
    private final String name;
    private final Function<String, Optional<R>> parser;
    private Map<Object, Optional<R>> parsed = Collections.emptyMap();
    private List<R> elements = List.of();
    private long readAt;

    /** Creates a view of an object. The parser may throw {@link CorruptDataException} or {@link NumberFormatException} for a malformed string. */
    public InternalSet(ObjectStore objects, String name, Function<String, Optional<R>> parser) {
        this.objects = objects;
        this.name = name;
        this.parser = parser;
    }

    /** Parses the text of a replica's ID, for a parser. */
    public static ReplicaId replica(String text) {
        return onlyOrigin(VersionVector.parse(text + "=1"));
    }

    /** Returns the replica in a version with one entry, for a parser. */
    public static ReplicaId onlyOrigin(VersionVector version) {
        if (version.size() != 1) {
            throw new CorruptDataException("not one replica, but " + version.size());
        }
        return version.origins().get(0);
    }

    /** Returns the object, for a change. A new one becomes part of the replica with its first event. */
    public <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectEntry<T, D, C> entry(CrdtType<T, D, C> type) {
        ObjectEntry<?, ?, ?> present = objects.get(name);
        return present == null ? objects.prepare(name, type) : present.as(type);
    }

    /** Returns the events that are reflected on the set. */
    public VersionVector clock() {
        ObjectEntry<?, ?, ?> present = objects.get(name);
        return present == null ? VersionVector.empty() : present.clock().vector();
    }

    /** Returns a snapshot of the elements. Takes constant time unless an internal object has changed. */
    public List<R> elements() {
        if (readAt != objects.internalChanges()) {
            readAt = objects.internalChanges();
            Set<Object> texts = new LinkedHashSet<>(texts());
            parsed = OnDemand.map(parsed);
            parsed.keySet().retainAll(texts);
            elements = texts.stream()
                    .flatMap(text -> parsed.computeIfAbsent(text, this::parse).stream())
                    .toList();
        }
        return elements;
    }

    private Collection<?> texts() {
        ObjectEntry<?, ?, ?> present = objects.get(name);
        return present != null && present.hold(Crdt::value) instanceof Collection<?> texts ? texts : List.of();
    }

    private Optional<R> parse(Object element) {
        try {
            return element instanceof String text ? parser.apply(text) : Optional.empty();
        } catch (CorruptDataException | NumberFormatException malformed) {
            return Optional.empty();
        }
    }
}
