// SPDX-License-Identifier: Apache-2.0
/** Classes to copy for common jobs of servers. The pages in {@code docs/recipes} have their use, guarantees and costs. */
@NullMarked
package org.crdt4j.examples.recipes;

import org.jspecify.annotations.NullMarked;
