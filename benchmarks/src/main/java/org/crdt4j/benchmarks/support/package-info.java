// SPDX-License-Identifier: Apache-2.0
/** What several measuring programs need: a temporary directory, and packages from npm. */
@NullMarked
package org.crdt4j.benchmarks.support;

import org.jspecify.annotations.NullMarked;
