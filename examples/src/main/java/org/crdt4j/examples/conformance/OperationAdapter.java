// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.conformance;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.causality.Dot;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.op.OpReplica;

/**
 * Adapts an operation-based type. The state of a replica is the list of all operations that it knows; to merge is to receive them.
 *
 * <p>Immutable: each method returns a new adapter.
 *
 * @param <T> the live objects
 * @param <O> their operations
 */
public final class OperationAdapter<T extends OpCrdt<O, ?, ?>, O> implements TypeAdapter<List<Tagged<O>>> {

    private final Supplier<? extends T> objects;
    private final Map<String, BiFunction<? super T, ? super Operation, Optional<? extends O>>> prepares;
    private final Function<? super T, ?> shown;

    private OperationAdapter(
            Supplier<? extends T> objects,
            Map<String, BiFunction<? super T, ? super Operation, Optional<? extends O>>> prepares,
            Function<? super T, ?> shown) {
        this.objects = objects;
        this.prepares = prepares;
        this.shown = shown;
    }

    /**
     * Creates an adapter without operations that compares {@link OpCrdt#value()}.
     *
     * @param <T> the live objects
     * @param <O> their operations
     * @param objects creates empty objects
     */
    public static <T extends OpCrdt<O, ?, ?>, O> OperationAdapter<T, O> of(Supplier<? extends T> objects) {
        return new OperationAdapter<>(Objects.requireNonNull(objects, "objects"), Map.of(), OpCrdt::value);
    }

    /**
     * Adds an operation.
     *
     * @param operation its name in cases
     * @param prepare prepares it; if the result is empty, nothing is sent
     * @return the adapter
     */
    public OperationAdapter<T, O> on(
            String operation, BiFunction<? super T, ? super Operation, Optional<? extends O>> prepare) {
        Map<String, BiFunction<? super T, ? super Operation, Optional<? extends O>>> more =
                new LinkedHashMap<>(prepares);
        more.put(operation, prepare);
        return new OperationAdapter<>(objects, more, shown);
    }

    /**
     * Adds an operation that is always refused.
     *
     * @param operation its name in cases
     * @param reason the reason why the type does not support it
     * @return the adapter
     */
    public OperationAdapter<T, O> refusing(String operation, String reason) {
        return on(operation, (object, stated) -> {
            throw new UnsupportedOperationException(reason);
        });
    }

    /**
     * Compares another value than {@link OpCrdt#value()}.
     *
     * @param value returns the value
     * @return the adapter
     */
    public OperationAdapter<T, O> showing(Function<? super T, ?> value) {
        return new OperationAdapter<>(objects, prepares, value);
    }

    @Override
    public boolean deliversCausally() {
        return true;
    }

    @Override
    public Subject<List<Tagged<O>>> create(Site site) {
        return new LiveReplica(site);
    }

    private final class LiveReplica implements Subject<List<Tagged<O>>> {

        private final OpReplica<T, O> replica;
        private final Map<Dot, Tagged<O>> known = new LinkedHashMap<>();

        LiveReplica(Site site) {
            replica = new OpReplica<>(objects.get(), site.replica(), site.clock());
        }

        @Override
        public List<Tagged<O>> perform(Operation operation) {
            BiFunction<? super T, ? super Operation, Optional<? extends O>> prepare = prepares.get(operation.name());
            if (prepare == null) {
                throw new MalformedCaseException(
                        "no operation " + operation.name() + ", only " + String.join(", ", prepares.keySet()));
            }
            Tagged<O> tagged;
            try {
                tagged = replica.update(
                        object -> prepare.apply(object, operation).orElseThrow(NoOperation::new));
            } catch (NoOperation none) {
                return List.of();
            }
            known.put(tagged.dot(), tagged);
            return List.of(tagged);
        }

        @Override
        public boolean receive(List<Tagged<O>> message) {
            boolean isNew = false;
            for (Tagged<O> operation : message) {
                isNew |= replica.receive(operation);
                known.put(operation.dot(), operation);
            }
            return isNew;
        }

        @Override
        public List<Tagged<O>> state() {
            return List.copyOf(known.values());
        }

        @Override
        public Object value() {
            return Values.plain(shown.apply(replica.object()));
        }

        @Override
        public boolean isHoldingBack() {
            return replica.pending() > 0;
        }

        @Override
        public void checkInvariants() {
            replica.checkInvariants();
        }
    }

    /** Ends an update whose function has nothing to do. */
    private static final class NoOperation extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
