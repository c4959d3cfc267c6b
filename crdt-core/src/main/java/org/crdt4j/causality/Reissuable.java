// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.List;
import java.util.function.UnaryOperator;
import org.crdt4j.annotation.InternalApi;
import org.jspecify.annotations.Nullable;

/**
 * The content of a delta that can be issued again on another state than the one on which it was made. A device needs that when an earlier
 * change is refused or held back, and when it exchanges its initial content for that of the server.
 *
 * <p>Every built-in store implements this interface, and so do the deltas of the counters without dots. Of a type that does not, a change
 * stays as it is, and shares the outcome of the earlier changes that it may build on.
 *
 * @param <S> the class that implements it
 */
@InternalApi
public interface Reissuable<S> {

    /**
     * Returns the content that does to the present state what this one did for its user. It names no event that the present state lacks.
     *
     * @param at the place of this content in each state
     * @param edit gives the new dots their names, and collects the context of the delta
     */
    S reissued(EditStates<S> at, DeviceEdit edit);

    /**
     * Returns this content with the same value, in which the later events of a replica have another replica ID.
     *
     * @param before the content before the first of these events, null if that is unknown
     * @throws EventRenaming.Unsupported if that is not possible
     */
    S renamedBy(EventRenaming renaming, @Nullable S before);

    /** Returns whether this may need an earlier edit of which its delta names no event. */
    default boolean hasUnnamedNeeds() {
        return false;
    }

    /** Returns the same for any content of a delta. */
    static boolean hasUnnamedNeeds(Object content) {
        return content instanceof Reissuable<?> store && store.hasUnnamedNeeds();
    }

    /** Returns whether some content is that of a field of a document. */
    static boolean isField(Object content) {
        return content instanceof Wrapper wrapper && wrapper.isField();
    }

    /** A store that only wraps the content of a key or of a field. */
    @InternalApi
    interface Wrapper {

        /** Returns whether the map that has this store is a document. */
        boolean isField();
    }

    /** A delta without dots that has only what its own change has added, and so is right on every state. */
    @InternalApi
    interface SelfContained {

        /** Returns whether that is true of this instance. */
        default boolean isSelfContained() {
            return true;
        }
    }

    /** A value in a map that repeats parts of the value which it replaces, or whose meaning depends on the other values. */
    @InternalApi
    interface MapValue<V> {

        /** Returns a delta of such a map with the values that it needs on the present state. The dots stay as they are. */
        DotMap<String, DotFun<V>> adapted(
                DotMap<String, DotFun<V>> delta, EditStates<DotMap<String, DotFun<V>>> at, DeviceEdit edit);
    }

    /** An operation that refers to earlier ones in another way than by single dots, which are found without its help. */
    @InternalApi
    interface Operation<O> {

        /** Returns this operation with other names in its ranges of dots. */
        O renamed(UnaryOperator<CausalContext> names);

        /** Returns the keys, such as the ids of nodes, that this may have created. */
        default List<?> createdKeys() {
            return List.of();
        }

        /** Returns the keys without which this has no meaning. It does not name the operations that have created them. */
        default List<?> neededKeys() {
            return List.of();
        }
    }
}
