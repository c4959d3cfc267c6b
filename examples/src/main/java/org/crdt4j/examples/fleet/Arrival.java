// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.fleet;

import java.util.List;

/**
 * The arrival of an event at a site.
 *
 * @param site the name of the site
 * @param time the time of the arrival, in milliseconds since 1970 by the clock of the recording; counted from 0 if it has no clock
 * @param fields the fields of the event, in the format of the example
 */
public record Arrival(String site, long time, List<String> fields) {

    /** Creates an arrival. */
    public Arrival {
        fields = List.copyOf(fields);
    }
}
