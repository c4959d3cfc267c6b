// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.error.CorruptDataException;
import org.jspecify.annotations.Nullable;

/**
 * Moves the later events of a replica to another replica ID. They keep their numbers, and every object keeps its value. Each store does its part
 * in {@link Reissuable#renamedBy}.
 *
 * @param first the first event that moves
 * @param next the new replica ID
 * @param includesTexts whether the elements of sets are texts of the library, whose words may be versions
 */
@InternalApi
public record EventRenaming(Dot first, ReplicaId next, boolean includesTexts) {

    /** Thrown for content that cannot be renamed, because it refers to events in a way that is not known here. */
    @InternalApi
    public static final class Unsupported extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** Creates the exception, which has no stack trace. */
        public Unsupported() {
            super("content that cannot be renamed", null, false, false);
        }
    }

    /** Returns the renaming for an internal object. */
    public EventRenaming withTexts() {
        return new EventRenaming(first, next, true);
    }

    /**
     * Returns the renamed content of an object.
     *
     * @param content its store, or its state if it has no dots
     * @param before the same before the first renamed event, null if that is unknown
     */
    @SuppressWarnings("unchecked") // a class is the type argument of its own Reissuable
    public <S> S of(S content, @Nullable S before) {
        if (content instanceof Reissuable<?>) {
            return ((Reissuable<S>) content).renamedBy(this, before);
        } else if (content instanceof DotStore<?> store) {
            checkUnaffected(store);
        } else if (!(content instanceof Reissuable.SelfContained)) {
            throw new Unsupported();
        }
        return content;
    }

    /** Throws {@link Unsupported} if a store that cannot rename its events has one that moves. */
    public void checkUnaffected(DotStore<?> store) {
        store.forEachDot((origin, event) -> {
            if (moves(origin, event)) {
                throw new Unsupported();
            }
        });
    }

    /** Returns whether an event gets the new replica ID. */
    public boolean moves(ReplicaId origin, long event) {
        return event >= first.counter() && origin.equals(first.replica());
    }

    /** Returns the name that an event has afterwards. */
    public Dot dot(Dot dot) {
        return moves(dot.replica(), dot.counter()) ? new Dot(next, dot.counter()) : dot;
    }

    @SuppressWarnings("unchecked") // a text stays a text
    <E> E element(E element) {
        return includesTexts && element instanceof String text
                ? (E) Stream.of(text.split(" ", -1)).map(this::word).collect(Collectors.joining(" "))
                : element;
    }

    /* A version still covers the same events, of which some now have the other replica ID. */
    private String word(String word) {
        try {
            VersionVector version = VersionVector.parse(word);
            long last = version.get(first.replica());
            return last < first.counter()
                    ? word
                    : CausalContext.of(version.with(next, last))
                            .minus(new CausalContext.Builder()
                                    .add(first.replica(), first.counter(), last)
                                    .build())
                            .vector()
                            .toText();
        } catch (CorruptDataException notAVersion) {
            return word;
        }
    }
}
