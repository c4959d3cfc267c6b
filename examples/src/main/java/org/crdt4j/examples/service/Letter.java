// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A decision of the checkout, for the warehouse, the bank or the customer.
 *
 * @param key the same at all nodes; the outbox keeps only the first letter with each key
 * @param charge the ID of the charge that it concerns, or an empty text
 * @param lines the units by article that it concerns; none in the refund of a whole charge
 * @param reason its cause, or an empty text
 */
public record Letter(String key, Kind kind, String order, String charge, Map<String, Integer> lines, String reason) {

    /** What the receiver of a letter has to do. */
    public enum Kind {
        /** Tell the customer that this charge pays for the order. */
        RECEIPT,
        /** Ship the lines. */
        PARCEL,
        /** Tell the customer that the order will not be shipped. */
        CANCELLATION,
        /** Give back the whole charge, or the price of the lines if the letter has any. */
        REFUND,
        /** Stop the parcel if that is still possible, and report that as a return. */
        RECALL,
        /** Tell the customer that the lines have come back. */
        RETURN,
        /** Look into a return that was not booked, because its units were not shipped or are back already. */
        UNMATCHED_RETURN,
        /** Note that the bank has given the money back by itself. */
        CHARGEBACK,
        /** Show the bank that a refund was made before its chargeback. */
        DISPUTE,
        /** Tell the warehouse that up to so many units may be missing for the parcels. */
        CORRECTION
    }

    /** Copies the lines, sorted by article. */
    public Letter {
        lines = Collections.unmodifiableMap(new TreeMap<>(lines));
    }

    /** Joins IDs with slashes, so that different IDs never give the same key. */
    static String keyOf(String... parts) {
        return Arrays.stream(parts)
                .map(part -> part.replace("%", "%25").replace("/", "%2F"))
                .collect(Collectors.joining("/"));
    }
}
