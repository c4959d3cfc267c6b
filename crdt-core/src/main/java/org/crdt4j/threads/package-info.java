// SPDX-License-Identifier: Apache-2.0
/**
 * The pool, the timer and the record of failures that nodes, storages and all extensions share. They keep working through a lack of heap or
 * threads, as {@code docs/internals/threads.md} describes. The core itself needs them only for the timeout of {@code awaitAsync}. The package is
 * exported only to modules of this library.
 */
@NullMarked
package org.crdt4j.threads;

import org.jspecify.annotations.NullMarked;
