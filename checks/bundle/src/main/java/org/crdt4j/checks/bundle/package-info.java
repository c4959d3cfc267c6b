// SPDX-License-Identifier: Apache-2.0
/** A program that uses the jars of a rehearsed release. */
@NullMarked
package org.crdt4j.checks.bundle;

import org.jspecify.annotations.NullMarked;
