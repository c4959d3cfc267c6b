// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.metrics;

import java.util.Map;

/**
 * The description of a meter.
 *
 * @param name its name, such as {@code crdt4j.node.bytes.in}
 * @param kind whether it only increases
 * @param unit what is counted, such as {@code bytes}
 * @param description its meaning in a sentence
 * @param tags what distinguishes it from other meters of the same name, such as the reason of a refusal
 */
public record Meter(String name, Kind kind, String unit, String description, Map<String, String> tags) {

    /** How the value changes. */
    public enum Kind {
        /** It only increases, from 0 when replica and node were opened. */
        COUNTER,
        /** It increases and decreases. */
        GAUGE
    }

    /** Copies the tags. */
    public Meter {
        tags = Map.copyOf(tags);
    }
}
