// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

/**
 * The descriptor of a type, used by maps, replicas, codecs and laws.
 *
 * @param <T> its live objects
 * @param <D> its deltas
 * @param <C> its change reports
 */
public interface CrdtType<T extends Crdt<D, C>, D extends Delta<D>, C> {

    /**
     * Returns the name used in messages and files; it never changes. The name of a nesting type includes its child's name.
     *
     * @return the name, for instance {@code add-wins-set}
     */
    String name();

    /**
     * Creates an empty live object.
     *
     * @param replicaContext the replica ID, clock and context of its replica
     */
    T create(ReplicaContext replicaContext);

    /** Returns the empty delta. */
    D bottom();

    /** Returns the format of the deltas. */
    WireFormat<D> format();
}
