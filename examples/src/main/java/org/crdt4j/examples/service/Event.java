// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.time.Instant;
import java.util.Optional;

/** What the queue delivers: late, twice, in any order and to any node. */
public sealed interface Event {

    /** {@return when it happened, which is not when it arrives} */
    Instant time();

    /** A bus has reported where it is. */
    record Position(String bus, Place place, Instant time) implements Event {}

    /** A customer wants to pay. */
    record Payment(String id, int cents, Instant time) implements Event {}

    /** The bank or the fraud check has confirmed or rejected a payment. */
    record Answer(String payment, String service, boolean isConfirmed, Instant time) implements Event {}

    /** A user has written a post, or a reply to its parent. */
    record Post(String id, Optional<String> parent, String text, Instant time) implements Event {}

    /** Units have come into the stock. */
    record Delivery(String article, String id, int units, Instant time) implements Event {}

    /** A customer has ordered. */
    record Order(String article, String id, int units, Instant time) implements Event {}

    /** A customer has cancelled an order. */
    record Cancellation(String article, String order, Instant time) implements Event {}
}
