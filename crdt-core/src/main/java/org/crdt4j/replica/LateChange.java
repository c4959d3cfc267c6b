// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

/**
 * Says that a change has arrived after the tombstones that it needed were {@linkplain ReplicaBuilder#forgetAfter forgotten}. The change is kept, and
 * all replicas still agree. But a removed key, a reset count or a removed mark may have returned with it, or text may be at another place
 * than its author meant.
 *
 * <p>A report does not prove a wrong value, since the replica does not know what it has forgotten. For example, it reports every put
 * of a new key whose time is older than the forgotten removals, also if that key was never removed.
 *
 * @param replica the name of the replica that has noticed it; for spaces, the name of the space
 * @param object the name of the object
 */
public record LateChange(String replica, String object) {}
