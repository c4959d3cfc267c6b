// SPDX-License-Identifier: Apache-2.0
/**
 * The threads of open spaces, and the queues that put work on them. This package knows nothing else of the module.
 */
@NullMarked
package org.crdt4j.spaces.threads;

import org.jspecify.annotations.NullMarked;
