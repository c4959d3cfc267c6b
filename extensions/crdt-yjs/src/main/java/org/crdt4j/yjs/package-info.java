// SPDX-License-Identifier: Apache-2.0
/**
 * Collaborative documents that are compatible with Yjs: its shared types, its ordering of concurrent edits, and its formats.
 *
 * <p>{@link org.crdt4j.yjs.YDocument} is a standalone document, {@link org.crdt4j.yjs.ReplicatedYDocument} belongs to a replica. {@code
 * org.crdt4j.yjs.endpoint} serves browsers.
 */
@NullMarked
package org.crdt4j.yjs;

import org.jspecify.annotations.NullMarked;
