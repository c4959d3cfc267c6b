// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.LinkMessage.Status.Stage;
import org.crdt4j.net.transport.PeerAddress;
import org.jspecify.annotations.Nullable;

/** What a node has found at each address of its seeds, for its {@link Readiness}. Part of the {@link Engine}. */
final class SeedSurvey {

    private enum Kind {
        SELF,
        PEER,
        NOBODY,
        UNKNOWN
    }

    private record Finding(Kind kind, @Nullable ReplicaId peer) {}

    private static final Finding UNKNOWN = new Finding(Kind.UNKNOWN, null);

    /* the addresses of each seed, by its latest lookup */
    private final Map<PeerAddress, List<PeerAddress>> addresses = new LinkedHashMap<>();
    private final Map<PeerAddress, Finding> findings = new HashMap<>();

    SeedSurvey(List<PeerAddress> seeds) {
        seeds.forEach(seed -> addresses.put(seed, List.of(seed)));
    }

    void leadsTo(PeerAddress seed, List<PeerAddress> found) {
        if (addresses.replace(seed, List.copyOf(found)) != null) {
            findings.keySet().removeIf(address -> !isListed(address));
        }
    }

    private boolean isListed(PeerAddress address) {
        return addresses.values().stream().anyMatch(ofSeed -> ofSeed.contains(address));
    }

    void isSelf(PeerAddress dialed) {
        note(dialed, new Finding(Kind.SELF, null));
    }

    void answered(PeerAddress dialed, ReplicaId peer) {
        note(dialed, new Finding(Kind.PEER, peer));
    }

    /** Notes a failed attempt, and whether it has shown that no process listens there. */
    void failed(PeerAddress dialed, boolean isVacant) {
        note(dialed, isVacant ? new Finding(Kind.NOBODY, null) : UNKNOWN);
    }

    /* a name with one address is dialed itself */
    private void note(PeerAddress dialed, Finding finding) {
        List<PeerAddress> found = addresses.getOrDefault(dialed, List.of());
        PeerAddress address = found.size() == 1 ? found.get(0) : dialed;
        Kind before = at(address).kind;
        /* an attempt also ends without a link if the peer has another one */
        boolean isKept = before == Kind.SELF || (before == Kind.PEER && finding.kind == Kind.UNKNOWN);
        if (isListed(address) && !isKept) {
            findings.put(address, finding);
        }
    }

    private Finding at(PeerAddress address) {
        return findings.getOrDefault(address, UNKNOWN);
    }

    /** Whether the first seed leads to this node. */
    boolean isFirstSeed() {
        return addresses.values().stream()
                .limit(1)
                .flatMap(List::stream)
                .anyMatch(address -> at(address).kind == Kind.SELF);
    }

    /**
     * Returns the stage of a node whose members have no data.
     *
     * @param isMember whether a replica is a present member
     * @param hasMember whether a present member listens at an address
     */
    Stage stage(Predicate<ReplicaId> isMember, Predicate<PeerAddress> hasMember) {
        Stage stage = Stage.EMPTY;
        for (List<PeerAddress> ofSeed : addresses.values()) {
            for (PeerAddress address : ofSeed) {
                Finding found = at(address);
                if (found.kind == Kind.SELF
                        || (found.peer != null && isMember.test(found.peer))
                        || hasMember.test(address)) {
                    continue;
                } else if (found.kind != Kind.NOBODY) {
                    return Stage.WAITING;
                }
                stage = Stage.SEED_DOWN;
            }
        }
        return stage;
    }
}
