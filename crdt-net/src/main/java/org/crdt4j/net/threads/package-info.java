// SPDX-License-Identifier: Apache-2.0
/**
 * Starts all threads of this module, and keeps them working through a passing shortage of heap or threads. A house rule finds any other way
 * to start a thread.
 */
@NullMarked
package org.crdt4j.net.threads;

import org.jspecify.annotations.NullMarked;
