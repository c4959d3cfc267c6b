// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Notices that a copy of the topics lacks changes. Its offsets cannot tell, since they start over. But the changes after a gap belong to
 * epochs whose beginning is neither in the log nor in the marker. Not thread-safe.
 */
final class Gaps {

    private final Marker marker;
    private final Set<Integer> ofMarker;
    private final Set<Integer> begun = new HashSet<>();
    private final Set<Integer> strays = new HashSet<>();
    private boolean beginsWithStray;

    Gaps(Marker marker) {
        this.marker = marker;
        this.ofMarker = Set.copyOf(marker.epochIds().values());
    }

    /** Takes the next record after the marker. */
    void take(ConsumerRecord<byte[], byte[]> record) {
        if (marker.hasStates() && !marker.isCopy()) {
            return;
        }
        ChangeKey key = ChangeKey.parse(record.key());
        int epoch = key.epochId();
        if (key.kind() == ChangeKey.Kind.EPOCH) {
            begun.add(epoch);
            strays.remove(epoch); // begun again after a truncation
        } else if (key.kind() != ChangeKey.Kind.UNKNOWN && !begun.contains(epoch) && !ofMarker.contains(epoch)) {
            beginsWithStray |= begun.isEmpty();
            strays.add(epoch);
        }
    }

    /** Returns whether changes are missing that the states do not cover. */
    boolean exist() {
        if (!marker.hasStates()) {
            return beginsWithStray && !strays.isEmpty();
        }
        /* a replica ID whose epoch of the marker begins in the log may have an earlier one there, which the states cover */
        return strays.size() > begun.stream().filter(ofMarker::contains).count();
    }
}
