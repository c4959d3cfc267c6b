// SPDX-License-Identifier: Apache-2.0
/**
 * Gives the objects of a space their initial content once. Not exported.
 *
 * <p>The same content is the same event everywhere, so it needs no agreement. For different contents, a claim in the store decides which one
 * the servers take, and a client whose content was not taken withdraws it. No clock is involved.
 */
@NullMarked
package org.crdt4j.spaces.initial;

import org.jspecify.annotations.NullMarked;
