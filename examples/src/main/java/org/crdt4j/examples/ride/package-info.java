// SPDX-License-Identifier: Apache-2.0
/**
 * The ride example: the last position of each vehicle, and the vehicles currently on the road. Positions arrive late, twice and out of
 * order, at three dispatch centres.
 *
 * <p>The CRC-32 of its trip determines which centre receives a position. Positions arrive up to 20 s late; one in fifty arrives up to ten
 * minutes late, and one in fifty twice. The centres use the clock of the recording, so two days pass in seconds.
 */
@NullMarked
package org.crdt4j.examples.ride;

import org.jspecify.annotations.NullMarked;
