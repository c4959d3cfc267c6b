// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

/**
 * What readers of an object may use without any lock, until the object is changed or leaves its replica. It is immutable, and shares its
 * content with the object.
 */
public interface Published {}
