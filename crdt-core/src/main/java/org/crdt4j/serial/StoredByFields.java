// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.serial;

import org.crdt4j.annotation.InternalApi;

/** Internal: a class that a Kryo with the field format stores, and that may keep a part of its content in transient fields. */
@InternalApi
public interface StoredByFields {

    /** Returns an instance of the same class and with the same content, whose stored fields have all of it. That may be this one. */
    Object withAllInFields();
}
