// SPDX-License-Identifier: Apache-2.0
/** Records, checkpoints and recovery: how a replica is stored and restored. */
@NullMarked
package org.crdt4j.replica.journal;

import org.jspecify.annotations.NullMarked;
