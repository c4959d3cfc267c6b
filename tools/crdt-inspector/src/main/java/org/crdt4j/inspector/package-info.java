// SPDX-License-Identifier: Apache-2.0
/**
 * Shows a node and its replica in a browser: members, peers, objects with their metadata, live changes and alarms. A playground of two
 * replicas shows how each type resolves concurrent edits.
 *
 * <p>Start at {@link org.crdt4j.inspector.Inspector}. It uses the JDK's HTTP server; the page loads nothing from other servers and changes
 * nothing in the replica.
 */
@NullMarked
package org.crdt4j.inspector;

import org.jspecify.annotations.NullMarked;
