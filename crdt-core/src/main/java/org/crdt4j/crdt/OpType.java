// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.Objects;
import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;
import org.jspecify.annotations.Nullable;

/**
 * The descriptor of an operation-based type, used by replicas, codecs and laws. Immutable.
 *
 * @param <T> its live objects
 * @param <O> its operations
 * @param <S> its states
 */
public final class OpType<T extends OpCrdt<O, S, ?>, O, S extends Delta<S>> extends CrdtDescriptor<S, O> {

    private final Supplier<T> factory;
    private final WireFormat<S> stateFormat;
    private volatile @Nullable CrdtType<?, ?, ?> stateBased;

    /**
     * Creates a type.
     *
     * @param name its name in messages and files; it never changes
     * @param bottom the state before any operation
     * @param factory creates a live object without any operation
     * @param format how its operations are written
     * @param stateFormat how its states are written
     */
    public OpType(String name, S bottom, Supplier<T> factory, WireFormat<O> format, WireFormat<S> stateFormat) {
        super(name, bottom, format);
        this.factory = Objects.requireNonNull(factory, "factory");

        this.stateFormat = Objects.requireNonNull(stateFormat, "stateFormat");
    }

    /**
     * Creates a type whose states are those of a state-based type, see {@link KernelCrdt}.
     *
     * @param name its name in messages and files; it never changes
     * @param factory creates a live object without any operation
     * @param format how its operations are written
     */
    public OpType(String name, CrdtType<?, S, ?> kernel, Supplier<T> factory, WireFormat<O> format) {
        this(name, kernel.bottom(), factory, format, kernel.format());
    }

    /** Creates a live object without any operation. */
    public T create() {
        return factory.get();
    }

    /** Returns the format of the states. */
    public WireFormat<S> stateFormat() {
        return stateFormat;
    }

    /** Returns the state-based form of this type, which is created at the first call. Each object refers to it, also a deleted one. */
    @InternalApi
    public CrdtType<?, ?, ?> stateBased(Supplier<CrdtType<?, ?, ?>> creation) {
        CrdtType<?, ?, ?> form = stateBased;
        if (form == null) {
            form = creation.get();
            stateBased = form;
        }
        return form;
    }
}
