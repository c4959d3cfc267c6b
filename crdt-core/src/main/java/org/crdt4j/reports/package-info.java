// SPDX-License-Identifier: Apache-2.0
/**
 * Collects the changed elements and keys of an object into one report for its observer. This package is not exported.
 */
@NullMarked
package org.crdt4j.reports;

import org.jspecify.annotations.NullMarked;
