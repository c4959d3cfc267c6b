// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import org.crdt4j.causality.CausalContext;

/**
 * What a peer lacks of an object.
 *
 * @param content a store, or a delta if the type has no dots
 * @param leftOut the events that the peer must have seen, since the content leaves them out
 */
public record Unseen<S>(S content, CausalContext leftOut) {}
