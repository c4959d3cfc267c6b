// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.ReplicaId;

/**
 * A local change, for code that writes all changes to a log, see {@link WiredParts#onLocalEvent}. It has several numbers if its mutators created
 * several dots. The next change starts with the next number. A gap means that the sink did not keep up or that the replica has a new replica ID;
 * {@link Replica#messagesSince} then has the missing changes.
 *
 * @param origin the replica ID under which it was made
 * @param first its first number
 * @param last its last number: the origin's entry in the version after the change
 * @param message the bytes for {@link Replica#receive} of other replicas
 * @param isWhole whether the message contains the whole change; if not, the change is too large for a message, and {@link Replica#messagesSince}
 * has it
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@InternalApi
public record LocalEvent(ReplicaId origin, long first, long last, byte[] message, boolean isWhole) {}
