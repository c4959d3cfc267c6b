// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.util.Optional;

/**
 * A change of what the reads of a {@link LatestValues}, {@link Cases}, {@link Feed} or {@link Stock} show for one ID.
 *
 * <p>Their listeners are called like all {@linkplain org.crdt4j.replica.ListenerCalls listeners of a replica}: one at a
 * time, and under no lock. Changes of an ID that follow each other quickly may come as one. To keep a copy, subscribe
 * first. Then read and fill the copy under a lock that the listener also takes. A listener is no place for work that must not be lost; use an {@link Action} for that.
 *
 * @param id the key of the value, or the ID of the case, post or order
 * @param before what was shown; empty if it has appeared
 * @param after what is shown now; empty if it has disappeared
 * @param <T> what the reads return
 */
public record ViewChange<T>(String id, Optional<T> before, Optional<T> after) {}
