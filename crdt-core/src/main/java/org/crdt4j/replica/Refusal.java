// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import org.crdt4j.error.CrdtException;

/**
 * Something that a replica could not use: a part of an otherwise accepted message, an object that it cannot read, or the data of a peer
 * that stores a class with its fields in another order.
 *
 * <p>{@link Replica#onRefusedByPeer} reports the same for local changes that a peer could not use.
 *
 * @param object the name of the object, or the simple name of that class
 * @param reason the exception that says what is wrong or missing
 */
public record Refusal(String object, CrdtException reason) {}
