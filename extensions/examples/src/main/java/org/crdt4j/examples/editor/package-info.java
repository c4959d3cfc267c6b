// SPDX-License-Identifier: Apache-2.0
/**
 * A text that several people edit in their browsers, each on a different node.
 *
 * <p>Only browsers on the same machine can open the pages.
 */
@NullMarked
package org.crdt4j.examples.editor;

import org.jspecify.annotations.NullMarked;
