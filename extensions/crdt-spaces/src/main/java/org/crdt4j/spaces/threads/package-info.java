// SPDX-License-Identifier: Apache-2.0
/**
 * The threads of open spaces, and the queues and locks with which spaces, endpoints and editors share work. {@code extensions/docs/internals/threads.md}
 * says how they are used. This package knows nothing else of the module, and is exported only to other modules of this library.
 */
@NullMarked
package org.crdt4j.spaces.threads;

import org.jspecify.annotations.NullMarked;
