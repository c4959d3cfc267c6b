// SPDX-License-Identifier: Apache-2.0
/** Our server for Yjs editors beside Hocuspocus and the server of y-websocket: each in a process of its own, with the same clients. */
@NullMarked
package org.crdt4j.benchmarks.extensions.editors;

import org.jspecify.annotations.NullMarked;
