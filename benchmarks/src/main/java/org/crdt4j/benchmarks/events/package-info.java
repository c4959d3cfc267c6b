// SPDX-License-Identifier: Apache-2.0
/** The costs of the classes for late events. */
@NullMarked
package org.crdt4j.benchmarks.events;

import org.jspecify.annotations.NullMarked;
