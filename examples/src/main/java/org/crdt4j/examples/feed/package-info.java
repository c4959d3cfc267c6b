// SPDX-License-Identifier: Apache-2.0
/**
 * The feed example: posts of twenty groups with one replica per group, deduplicated and sorted so that replies come after the posts they
 * answer.
 *
 * <p>Posts arrive in the recorded order of each group, with added disorder: neighbours are swapped, one in fifty arrives up to two hours
 * late, and one in fifty twice.
 */
@NullMarked
package org.crdt4j.examples.feed;

import org.jspecify.annotations.NullMarked;
