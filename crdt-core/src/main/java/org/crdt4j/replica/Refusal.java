// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import org.crdt4j.error.CrdtException;

/**
 * Something that a replica could not use: a part of an otherwise accepted message, or an object that it cannot read.
 *
 * @param object the name of the object
 * @param reason the exception that says what is wrong or missing
 */
public record Refusal(String object, CrdtException reason) {}
