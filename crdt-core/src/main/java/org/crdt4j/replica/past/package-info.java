// SPDX-License-Identifier: Apache-2.0
/**
 * What the history of a space needs of the objects. {@code Past} calls it.
 *
 * <ul>
 *   <li>{@code Restoring} takes an object back to an earlier value.
 *   <li>{@code Traces} finds what an object still keeps of content that was removed or overruled.
 * </ul>
 *
 * <p>Both lead to ordinary events. So they converge like any change, and peers need not know them.
 */
@NullMarked
package org.crdt4j.replica.past;

import org.jspecify.annotations.NullMarked;
