// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

/**
 * Says that a change has arrived after the traces that it needed were {@linkplain ReplicaBuilder#forgetAfter forgotten}. The change is kept, and
 * all replicas still agree. But a removed key, a reset count or a removed mark may have returned with it, or text may be at another place
 * than its author meant.
 *
 * @param replica the name of the replica that has noticed it; for spaces, the name of the space
 * @param object the name of the object
 */
public record LateChange(String replica, String object) {}
