// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.util.List;

/**
 * The definition of your own operation-based type: which of its operations are kept, and what they mean together. {@link PureOperationLog}
 * does everything else.
 *
 * <p>An operation describes what was done, such as "add x", and not what its author had seen: the delivery knows that. The results of all
 * methods depend only on their arguments; the methods never throw, and change nothing.
 *
 * <p>Replicas converge for any {@link #makesRedundant} and {@link #redundantOnArrival}, since the kept operations depend only on the
 * delivered operations and their causal order, never on the order of arrival. Concurrent operations are all kept, and {@link #value} has to
 * resolve them.
 *
 * <p>Compaction is optional: without {@link #redundantWhenStable}, only operations that were made redundant are dropped. {@code
 * OperationLaws.ofPure} of {@code crdt-testkit} checks that compaction never changes the value.
 *
 * <p>Baquero, Almeida, Shoker, "Pure Operation-Based Replicated Data Types", 2017.
 *
 * @param <O> the operations; immutable and with {@code equals}, preferably records
 * @param <V> the values
 */
public interface PureSpecification<O, V> {

    /**
     * Returns the value that an application sees.
     *
     * @param kept the kept operations, in the same order at all replicas that keep the same ones; the order has no meaning
     * @return an immutable value
     */
    V value(List<O> kept);

    /**
     * Returns whether an operation makes an earlier one redundant, so that the earlier one is no longer kept. Only called if the author of
     * the newer operation had seen the older one, never for concurrent operations.
     *
     * @param newer an arriving operation
     * @param older a kept operation
     * @return whether the older one can be dropped
     */
    boolean makesRedundant(O newer, O older);

    /**
     * Returns whether an operation need not be kept, since its only effect is to make operations redundant that its author had seen, which
     * happens on arrival.
     *
     * @param operation an arriving operation
     * @return whether it can be dropped; false by default
     */
    default boolean redundantOnArrival(O operation) {
        return false;
    }

    /**
     * Returns whether an operation is kept only because of concurrent operations, such as a remove that wins. It is dropped as soon as no
     * concurrent operation can arrive any more, together with everything that it {@linkplain #hides hides}.
     *
     * <p>Dropping it must change neither the value nor the effect of later operations. So every operation that makes it redundant must also
     * make redundant what it hides, and it must not hide anything that could arrive later.
     *
     * @param operation an operation that every replica has
     * @return whether it can be dropped; false by default
     */
    default boolean redundantWhenStable(O operation) {
        return false;
    }

    /**
     * Returns whether an operation that is redundant when stable hides another one, so that the other one has no effect while both are
     * kept. Both are dropped together when both are stable.
     *
     * @param other another kept operation
     * @return whether they are dropped together; false by default
     */
    default boolean hides(O operation, O other) {
        return false;
    }
}
