// SPDX-License-Identifier: Apache-2.0
/**
 * Lets data expire in spaces that are not opened. {@code DueSpaces} is the entry point, and extensions/docs/internals/design/spaces.md has the reasons.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>If the last commit of a space has our stamp, the space has a mark that is due no later than its next deadline. The {@code Inspection}
 *       gives a mark to another space only if the application has taken it over.
 *   <li>A {@code Visit} deletes only marks that are due and that it has read before the log. It does so after the expiry is stored, and
 *       together with writing the next mark.
 *   <li>A visit for a mark of other settings deletes an object only if they give it the same time to live as ours. It stores no deadline
 *       for our further settings.
 *   <li>The {@code Turn} only saves work. Two processes may visit one space at once without harm.
 * </ul>
 */
@NullMarked
package org.crdt4j.spaces.expiry;

import org.jspecify.annotations.NullMarked;
