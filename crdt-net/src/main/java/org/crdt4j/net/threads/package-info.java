// SPDX-License-Identifier: Apache-2.0
/**
 * Creates and starts the threads on which the pools of a node run. A house rule finds any other way to start a thread.
 */
@NullMarked
package org.crdt4j.net.threads;

import org.jspecify.annotations.NullMarked;
