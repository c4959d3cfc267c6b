// SPDX-License-Identifier: Apache-2.0
/**
 * The interface between the core and the modules that host replicas: crdt-spaces, crdt-kafka and crdt-server. It is exported only to them, and
 * nothing in it is promised.
 *
 * <ul>
 *   <li>{@code ReplicaHost} leads to all that a host does with one open replica.
 *   <li>{@code HostSettings} prepares the builder of such a replica.
 *   <li>{@code CheckedUpload} and {@code UploadReview} are the stages of an upload at a server.
 *   <li>{@code OwnChanges}, {@code Adoption} and {@code ReplicaClasses} read stored messages into replicas of their own.
 * </ul>
 *
 * <p>This package lies above {@code replica}: it uses the API of a replica, and what the replica lends through the package {@code parts}.
 */
@NullMarked
package org.crdt4j.replica.host;

import org.jspecify.annotations.NullMarked;
