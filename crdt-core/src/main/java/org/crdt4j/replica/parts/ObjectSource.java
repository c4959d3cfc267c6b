// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.parts;

import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;

/** Finds the objects of a view that no replica holds. */
public interface ObjectSource {

    <T extends Crdt<D, C>, D extends Delta<D>, C> T object(String name, CrdtType<T, D, C> type);
}
