// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

/** Stores plain counters, their deltas and their states with a Kryo that has the field format. */
public interface StoredCounters {

    /** Returns the bytes that a Kryo with the named settings writes. */
    byte[] write(String settings);

    /** Describes what such a Kryo reads. */
    String read(String settings, byte[] bytes);
}
