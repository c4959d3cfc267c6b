// SPDX-License-Identifier: Apache-2.0
/** The cache of the Spring Boot starter. */
@NullMarked
package org.crdt4j.benchmarks.extensions.cache;

import org.jspecify.annotations.NullMarked;
