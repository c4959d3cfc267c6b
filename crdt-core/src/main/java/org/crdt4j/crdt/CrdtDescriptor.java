// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.Objects;

/**
 * The descriptor behind {@link CausalType}, {@link LatticeType} and {@link OpType}, which only add how their objects are created.
 *
 * @param <S> the states
 * @param <M> what replicas send to each other: deltas or operations
 */
public abstract sealed class CrdtDescriptor<S extends Delta<S>, M> permits CausalType, LatticeType, OpType {

    private final String name;
    private final S bottom;
    private final WireFormat<M> format;

    CrdtDescriptor(String name, S bottom, WireFormat<M> format) {
        this.name = Objects.requireNonNull(name, "name");
        this.bottom = Objects.requireNonNull(bottom, "bottom");
        this.format = Objects.requireNonNull(format, "format");
    }

    /**
     * Returns the name used in messages and files; it never changes.
     *
     * @return the name, for instance {@code add-wins-set} or {@code op-add-wins-set}
     */
    public String name() {
        return name;
    }

    /** Returns the state of an empty object. */
    public S bottom() {
        return bottom;
    }

    /** Returns the format of the deltas of a state-based type, or of the operations of an operation-based one. */
    public WireFormat<M> format() {
        return format;
    }

    @Override
    public String toString() {
        return name;
    }
}
