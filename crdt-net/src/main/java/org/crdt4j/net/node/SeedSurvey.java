// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.membership.Seeds;
import org.crdt4j.net.message.LinkMessage.Status.Stage;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.transport.PeerAddress;
import org.jspecify.annotations.Nullable;

/**
 * What a node has found at each address of its seeds, for its {@link Readiness}. If the node that answers does not listen at the address
 * itself, the address may be a load balancer with further nodes behind it, and is dialed again. Part of the {@link Engine}.
 */
final class SeedSurvey {

    /** A possible load balancer is dialed this often without a pause. One that picks from two nodes at random hides one once in 65,536 starts. */
    static final int ATTEMPTS = 16;

    private enum Kind {
        SELF,
        PEER,
        NOBODY,
        UNRESOLVED,
        UNKNOWN
    }

    private record Finding(Kind kind, @Nullable ReplicaId peer) {}

    private static final Finding UNKNOWN = new Finding(Kind.UNKNOWN, null);
    private static final Finding SELF = new Finding(Kind.SELF, null);

    private final Seeds<PeerAddress> seeds;
    private final Set<PeerAddress> own = new HashSet<>();

    /* the addresses of each seed, by its latest lookup */
    private final Map<PeerAddress, List<PeerAddress>> addresses = new LinkedHashMap<>();
    private final Map<PeerAddress, Finding> findings = new HashMap<>();

    /* how often each address has led to this node, or to another one without data */
    private final Map<PeerAddress, Integer> attempts = new HashMap<>();

    /* why the latest handshake at an address has failed; only the log uses it */
    private final Map<PeerAddress, RejectReason> reasons = new HashMap<>();

    SeedSurvey(NodeConfig config, Seeds<PeerAddress> seeds) {
        this.seeds = seeds;
        own.add(config.listen());
        config.seeds().forEach(seed -> addresses.put(seed, List.of(seed)));
    }

    /** Adds addresses that always lead to this node. */
    void listensAt(Set<PeerAddress> more) {
        own.addAll(more);
    }

    void leadsTo(PeerAddress seed, List<PeerAddress> found) {
        if (addresses.replace(seed, List.copyOf(found)) != null) {
            findings.keySet().removeIf(address -> !isListed(address));
            attempts.keySet().removeIf(address -> !isListed(address));
            reasons.keySet().removeIf(address -> !isListed(address));
        }
    }

    private boolean isListed(PeerAddress address) {
        return addresses.values().stream().anyMatch(ofSeed -> ofSeed.contains(address));
    }

    /** Notes that a connection has led back to this node. */
    void ledBack(PeerAddress dialed, long now) {
        PeerAddress address = resolved(dialed);
        if (own.contains(dialed) || own.contains(numeric(address)) || !isListed(address)) {
            seeds.isSelf(dialed);
            note(dialed, SELF);
        } else if (tryAgain(dialed, now) >= ATTEMPTS) {
            note(dialed, SELF);
        }
    }

    /**
     * Dials the possible load balancers again that have led to a peer. To be called while no peer has data.
     *
     * @param listening the addresses at which members listen themselves
     * @param isEndless whether to go on with pauses after the first attempts
     * @return whether there was such an address
     */
    boolean lookFurther(Set<PeerAddress> listening, boolean isEndless, long now) {
        Set<PeerAddress> candidates = new LinkedHashSet<>(addresses.keySet());
        addresses.values().forEach(candidates::addAll);
        candidates.removeIf(dialed -> !seeds.isLinked(dialed)
                || listening.contains(dialed)
                || listening.contains(numeric(resolved(dialed)))
                || (!isEndless && attempts.getOrDefault(resolved(dialed), 0) >= ATTEMPTS));
        candidates.forEach(dialed -> tryAgain(dialed, now));
        return !candidates.isEmpty();
    }

    /* Returns the number of attempts so far. */
    private int tryAgain(PeerAddress dialed, long now) {
        int made = attempts.merge(resolved(dialed), 1, Integer::sum);
        seeds.tryAgain(dialed, made - ATTEMPTS, now);
        return made;
    }

    void answered(PeerAddress dialed, ReplicaId peer) {
        note(dialed, new Finding(Kind.PEER, peer));
        reasons.remove(resolved(dialed));
    }

    /** Notes the reason for which either end has given up a handshake. */
    void handshakeFailed(PeerAddress dialed, RejectReason reason) {
        PeerAddress address = resolved(dialed);
        if (isListed(address)) {
            reasons.put(address, reason);
        }
    }

    /** Returns why the latest handshake has failed, for each address at which that is known. */
    Map<PeerAddress, RejectReason> reasons() {
        return Map.copyOf(reasons);
    }

    /** Notes a failed attempt. */
    void failed(PeerAddress dialed, DialFailure failure) {
        if (dialed.equals(SeedDiscovery.SEED)) {
            leadsTo(dialed, List.of(dialed)); // its earlier answer may be out of date
        }
        Kind kind = switch (failure) {
            case REFUSED -> Kind.NOBODY;
            case UNRESOLVED -> Kind.UNRESOLVED;
            case OTHER -> Kind.UNKNOWN;
        };
        note(dialed, new Finding(kind, null));
    }

    /** Returns the seeds for which the latest lookup has returned an empty list. */
    List<PeerAddress> withoutAddress() {
        return addresses.entrySet().stream()
                .filter(seed -> seed.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    private void note(PeerAddress dialed, Finding finding) {
        PeerAddress address = resolved(dialed);
        Kind before = at(address).kind;
        /* an attempt also ends without a link if the peer has another one */
        boolean isKept = (before == Kind.SELF && finding.kind != Kind.PEER)
                || (before == Kind.PEER && finding.kind == Kind.UNKNOWN);
        if (isListed(address) && !isKept) {
            findings.put(address, finding);
        }
    }

    /* a name with one address is dialed itself */
    private PeerAddress resolved(PeerAddress dialed) {
        List<PeerAddress> found = addresses.getOrDefault(dialed, List.of());
        return found.size() == 1 ? found.get(0) : dialed;
    }

    private static PeerAddress numeric(PeerAddress address) {
        return new PeerAddress(address.hostToDial(), address.port());
    }

    private Finding at(PeerAddress address) {
        return findings.getOrDefault(address, UNKNOWN);
    }

    /** Whether all seeds together have one address, by their latest lookups. */
    boolean hasOneAddress() {
        return addresses.values().stream().mapToInt(List::size).sum() == 1;
    }

    /** Whether the first seed leads to this node. */
    boolean isFirstSeed() {
        return addresses.values().stream()
                .limit(1)
                .flatMap(List::stream)
                .anyMatch(address -> at(address).kind == Kind.SELF);
    }

    /**
     * Returns the addresses of seeds that have led neither to this node nor to a member.
     *
     * @param isMember whether a replica is a present member
     * @param hasMember whether a present member listens at an address
     */
    Unreached unreached(Predicate<ReplicaId> isMember, Predicate<PeerAddress> hasMember) {
        Unreached unreached = new Unreached(new ArrayList<>(), new ArrayList<>());
        for (List<PeerAddress> ofSeed : addresses.values()) {
            for (PeerAddress address : ofSeed) {
                Finding found = at(address);
                boolean isReached = found.kind == Kind.SELF
                        || (found.peer != null && isMember.test(found.peer))
                        || hasMember.test(numeric(address));
                boolean isDown = found.kind == Kind.NOBODY || found.kind == Kind.UNRESOLVED;
                if (!isReached) {
                    (isDown ? unreached.down : unreached.silent).add(address);
                }
            }
        }
        return unreached;
    }

    /**
     * The addresses of seeds at which a node has found no member.
     *
     * @param silent those at which a node may be running
     * @param down those that have refused the connection, or could not be looked up
     */
    record Unreached(List<PeerAddress> silent, List<PeerAddress> down) {

        /** Returns the stage of a node whose members have no data. */
        Stage stage() {
            if (!silent.isEmpty()) {
                return Stage.WAITING;
            }
            return down.isEmpty() ? Stage.EMPTY : Stage.SEED_DOWN;
        }
    }
}
