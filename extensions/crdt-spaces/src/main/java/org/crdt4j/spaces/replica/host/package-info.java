// SPDX-License-Identifier: Apache-2.0
/**
 * The way into a replica for the rest of this module, and for crdt-kafka and crdt-server. It is exported only to those two, and nothing in it
 * is promised.
 *
 * <ul>
 *   <li>{@code ReplicaHost} leads to all that a host does with one open replica.
 *   <li>{@code HostSettings} prepares the builder of such a replica.
 *   <li>{@code CheckedUpload} and {@code UploadReview} are the stages of an upload at a server.
 *   <li>{@code OwnChanges}, {@code Adoption} and {@code ReplicaClasses} read stored messages into replicas of their own.
 * </ul>
 *
 * <p>This package uses the API of a replica, what the replica lends through {@code org.crdt4j.replica.parts}, and the packages {@code queue},
 * {@code upload} and {@code initial} beside it. Only these four use the inner packages of a replica.
 */
@NullMarked
package org.crdt4j.spaces.replica.host;

import org.jspecify.annotations.NullMarked;
