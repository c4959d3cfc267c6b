// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import org.jspecify.annotations.Nullable;

/**
 * The settings that decide how a node becomes part of a cluster.
 *
 * @param mayFound whether the node may conclude that its cluster is new
 * @param sharedCertificate the name in a certificate that any replica may use; null if each replica needs its own
 */
record Joining(boolean mayFound, @Nullable String sharedCertificate) {
    static final Joining STANDARD = new Joining(true, null);
}
