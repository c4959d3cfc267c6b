// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.membership.Membership;
import org.crdt4j.net.message.Rumour;
import org.crdt4j.net.transport.PeerAddress;

/**
 * Warns once if several members are alive at one address, which shows that they lack {@code advertise}. A killed process counts as alive
 * for some seconds beside its successor, so a member counts only if the previous check has found it alive too. Part of {@link Members}.
 */
final class SharedAddresses {
    private static final long LEAST_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final int PROBES_AN_INTERVAL = 40;

    private final Membership membership;
    private final Outputs outputs;
    private final long interval;
    private Set<ReplicaId> alive = Set.of();
    private long checkAt;

    SharedAddresses(Membership membership, Outputs outputs, long probe, long now) {
        this.membership = membership;
        this.outputs = outputs;
        interval = Math.max(LEAST_INTERVAL_NANOS, PROBES_AN_INTERVAL * probe);
        checkAt = now + interval;
    }

    /** Checks the members if that is due. It needs no deadline, since the probes cause enough ticks. */
    void tick(long now) {
        if (now < checkAt) {
            return;
        }
        checkAt = now + interval;
        for (Map.Entry<PeerAddress, List<String>> names : namesByAddress().entrySet()) {
            if (names.getValue().size() > 1) {
                outputs.add(new Action.Warn(log -> log.shareAddress(names.getValue(), names.getKey())));
                checkAt = Long.MAX_VALUE;
                return;
            }
        }
    }

    /* Returns the members that were alive at the previous check and still are. */
    private Map<PeerAddress, List<String>> namesByAddress() {
        Set<ReplicaId> before = alive;
        alive = new HashSet<>();
        Map<PeerAddress, List<String>> names = new LinkedHashMap<>();
        for (Rumour member : membership.others()) {
            if (member.state() == MemberState.ALIVE && !membership.isMissed(member.replica())) {
                alive.add(member.replica());
                PeerAddress address = Members.address(member.address());
                if (address != null && before.contains(member.replica())) {
                    names.computeIfAbsent(address, _ -> new ArrayList<>()).add(member.name());
                }
            }
        }
        return names;
    }
}
