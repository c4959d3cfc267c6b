// SPDX-License-Identifier: Apache-2.0
/**
 * Whole states of a space. {@code Snapshots} replaces long logs, and {@code Transfer} exports and
 * imports. Both work on the short-lived replicas of {@code TemporaryReplicas}. The {@code SnapshotSource} of the role says what a snapshot is made from.
 */
@NullMarked
package org.crdt4j.spaces.snapshot;

import org.jspecify.annotations.NullMarked;
