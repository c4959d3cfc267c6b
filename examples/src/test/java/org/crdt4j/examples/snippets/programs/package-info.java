// SPDX-License-Identifier: Apache-2.0
/** The whole programs that pages of the manual show. */
@NullMarked
package org.crdt4j.examples.snippets.programs;

import org.jspecify.annotations.NullMarked;
