// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;
import java.util.Map;

/** A replica of today's version or of a released one: its messages, a few operations, and all types by {@link EveryType}. */
public interface AnyReplica {

    /** Opens it, in memory. Replicas with the same number write the same bytes if they do the same. */
    void open(int number);

    byte[] digest();

    /** Receives a message, and returns the replies. */
    List<byte[]> receive(byte[] message);

    /** All there is, as for a replica that has seen nothing. */
    List<byte[]> everything();

    /** What was pushed since the last call. */
    List<byte[]> pushes();

    void increment(String counter, long amount);

    void add(String set, Object element);

    void remove(String set, Object element);

    void put(String map, Object key, Object value);

    /** Changes an object of each type; another {@code writer} changes the same objects in its own way. */
    void changeEveryType(String writer);

    /** The values of the objects that {@link #changeEveryType} changes, as text. */
    Map<String, String> valuesOfEveryType();

    /** The values of counters, sets and maps of the other methods. */
    String counter(String name);

    String set(String name);

    String map(String name);

    /** What it has seen. */
    String version();

    /** Adds an amount to an operation-based counter. */
    void incrementByOperation(String counter, long amount);

    /** {@return the value of an operation-based counter} */
    long operationCounter(String name);
}
