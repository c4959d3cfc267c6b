// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.List;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;

/**
 * An alarm: a peer has seen the same events as this replica but has different content. This indicates a fault, usually that a replica ID was
 * reused after its events were lost. The repair drops nothing: content that only one side has is reissued under new events, see
 * {@link Replica#onDivergence}. Changes may have been lost before the alarm.
 *
 * @param peer the other replica
 * @param version the version of both replicas
 * @param differences the objects that differ, by name; a long list is split over several alarms
 */
public record Divergence(ReplicaId peer, VersionVector version, List<Difference> differences) {

    /** Copies the list. */
    public Divergence {
        differences = List.copyOf(differences);
    }

    /**
     * An object that differs between the replicas.
     *
     * @param name its name
     * @param here its state at this replica
     * @param there its state at the peer
     */
    public record Difference(String name, Side here, Side there) {}

    /**
     * One replica's view of an object.
     *
     * @param object its value, clock and origins; {@code contiguous} refers to the version of this replica
     * @param fingerprint the fingerprint of the visible content, as 32 hexadecimal digits; equal on both sides if one event stands for
     * different changes
     * @param dots the visible dots that the other side lacks; none if the type has no dots
     */
    public record Side(Explanation object, String fingerprint, CausalContext dots) {

        private String line(String where) {
            return "\n " + where + ": fingerprint " + fingerprint + ", alone with " + dots + "\n "
                    + object.toString().replace("\n", "\n ");
        }
    }

    /** Returns a readable description on several lines; its form may change. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("replica " + peer + " differs at version " + version);
        for (Difference difference : differences) {
            text.append("\n'").append(difference.name).append('\'');
            text.append(difference.here.line("here")).append(difference.there.line("there"));
        }
        return text.toString();
    }
}
