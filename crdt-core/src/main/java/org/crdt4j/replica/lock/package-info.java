// SPDX-License-Identifier: Apache-2.0
/** The interface of the replica's lock, for the packages below {@code write}, where {@code ReplicaLock} implements it. */
@NullMarked
package org.crdt4j.replica.lock;

import org.jspecify.annotations.NullMarked;
