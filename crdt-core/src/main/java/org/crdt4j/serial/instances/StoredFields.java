// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.serial.instances;

import org.crdt4j.annotation.InternalApi;

/** Internal: what a Kryo with the field format stores in the place of an instance whose own fields differ from that format. */
@InternalApi
public interface StoredFields {

    /** Sets these fields to the content of an instance. */
    void takeFrom(Object instance);

    /** Returns a new instance with the content of these fields. */
    Object toInstance();
}
