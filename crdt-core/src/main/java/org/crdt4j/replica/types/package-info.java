// SPDX-License-Identifier: Apache-2.0
/**
 * What a replica knows about each built-in type. {@code TypeRows} has one {@code TypeRow} for each, and other packages ask that row instead of
 * testing for classes.
 *
 * <ul>
 *   <li>{@code Restoring} takes an object back to an earlier value.
 *   <li>{@code Traces} finds what an object still keeps of content that was removed or overruled.
 *   <li>{@code NestedStores} walks through the stores of maps and documents.
 * </ul>
 *
 * <p>Restoring and removing traces lead to ordinary events. So they converge like any change, and peers need not know them.
 */
@NullMarked
package org.crdt4j.replica.types;

import org.jspecify.annotations.NullMarked;
