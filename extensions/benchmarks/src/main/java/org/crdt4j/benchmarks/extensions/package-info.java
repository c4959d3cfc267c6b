// SPDX-License-Identifier: Apache-2.0
/** The benchmarks of the extensions. They use the public classes of the other packages, and none of those refers to them. */
@NullMarked
package org.crdt4j.benchmarks.extensions;

import org.jspecify.annotations.NullMarked;
