// SPDX-License-Identifier: Apache-2.0
/**
 * What clients and servers say to each other; {@code extensions/docs/internals/formats.md} has the bytes. Not exported.
 *
 * <p>The client pulls. The server tells it once that a space has changed, and then waits for a request, so a slow client costs no queue.
 * Neither side sends a change before its own store has it: after a crash, it would make other events with the same numbers.
 *
 * <p>Two proofs take the place of tables, since a restored database would lose those. A {@link org.crdt4j.spaces.protocol.DeviceKey} proves
 * which replica IDs are a client's own. A {@link org.crdt4j.spaces.protocol.SignedVersion} proves which events of others a server once had.
 */
@NullMarked
package org.crdt4j.spaces.protocol;

import org.jspecify.annotations.NullMarked;
