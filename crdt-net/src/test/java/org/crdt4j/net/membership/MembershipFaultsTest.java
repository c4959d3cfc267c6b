// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.fail;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.membership.MembershipCluster.Node;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.net.message.LinkMessage.Rumours;
import org.crdt4j.net.message.Rumour;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Shows that the simulations detect errors in the protocol. Each fault is one that an implementation may have, and must be found by the
 * same random schedules that the correct protocol passes.
 */
@Tag("slow")
final class MembershipFaultsTest {
    private static final int STORIES = 40;

    /* Some faults show only in a few schedules. */
    private static final int MAX_STORIES = 1_000;

    /** Messages that a faulty implementation does not send. */
    enum Fault {
        SUSPICION_NEVER_REFUTED,
        LEAVING_NOT_ANNOUNCED,
        NEWS_OF_OTHERS_NOT_PASSED_ON,
        SUSPECT_NOT_TOLD,
        NO_HELP_ASKED,
        PINGS_NOT_ANSWERED,
        REFUSALS_NOT_SENT;

        boolean swallows(ReplicaId from, LinkMessage message) {
            return switch (this) {
                case NO_HELP_ASKED -> message instanceof LinkMessage.PingRequest;
                case PINGS_NOT_ANSWERED -> message instanceof LinkMessage.Pong;
                case REFUSALS_NOT_SENT -> message instanceof LinkMessage.Nack;
                default ->
                    message instanceof Rumours rumours
                            && !rumours.rumours().isEmpty()
                            && rumours.rumours().stream().allMatch(rumour -> swallows(from, rumour));
            };
        }

        private boolean swallows(ReplicaId from, Rumour rumour) {
            boolean ofItself = rumour.replica().equals(from);
            return switch (this) {
                case SUSPICION_NEVER_REFUTED -> ofItself && rumour.incarnation() > 0;
                case LEAVING_NOT_ANNOUNCED -> rumour.state() == MemberState.LEFT;
                case NEWS_OF_OTHERS_NOT_PASSED_ON -> !ofItself;
                case SUSPECT_NOT_TOLD -> rumour.state() == MemberState.SUSPECT;
                default -> false;
            };
        }
    }

    @ParameterizedTest
    @EnumSource(Fault.class)
    void fault_isCaught(Fault fault) {
        for (int seed = 1; seed <= MAX_STORIES; seed++) {
            String complaint = story(seed, fault);
            if (complaint != null) {
                System.out.println(fault + " found by seed " + seed + ": " + complaint);
                return;
            }
        }
        fail(fault + " is not found by " + MAX_STORIES + " stories");
    }

    @Test
    void protocolItself_passes() {
        for (int seed = 1; seed <= STORIES; seed++) {
            assertNull(story(seed, null), "seed " + seed);
        }
    }

    /* Returns what is wrong, or null. Some links are broken permanently, some messages are lost, one node leaves, one dies, one is new. */
    private static @Nullable String story(long seed, @Nullable Fault fault) {
        SplittableRandom random = new SplittableRandom(seed);
        MembershipCluster cluster = new MembershipCluster(seed);
        if (fault != null) {
            cluster.fault = (from, message) -> !fault.swallows(from, message);
        }
        List<Node> nodes = new ArrayList<>(cluster.mesh(5 + random.nextInt(4)));
        cluster.run(Duration.ofSeconds(5));
        if (!cluster.everybodyKnowsEverybody()) {
            return "some node does not know all others";
        }
        cluster.cut.add(Set.of(1L, 2L + random.nextInt(2)));
        cluster.loss = 0.05;
        cluster.run(Duration.ofSeconds(30));
        if (cluster.wronged(MemberState.DEAD) > 0) {
            return "a node that is alive is considered dead";
        }
        cluster.loss = 0;
        long suspicions = cluster.wronged(MemberState.SUSPECT);
        cluster.run(Duration.ofSeconds(20));
        if (cluster.wronged(MemberState.SUSPECT) > suspicions) {
            return "a node is suspected although others reach it";
        }
        return departures(cluster, nodes);
    }

    private static @Nullable String departures(MembershipCluster cluster, List<Node> nodes) {
        Node leaver = nodes.get(nodes.size() - 1);
        leaver.membership.leave(cluster.now);
        leaver.settle();
        cluster.run(Duration.ofMillis(50));
        leaver.up = false;
        nodes.forEach(node -> cluster.unlink(node, leaver));
        if (!cluster.runUntil(() -> cluster.everybodyBelieves(leaver, MemberState.LEFT), Duration.ofSeconds(2))) {
            return "some node does not know that one has left";
        }
        Node victim = nodes.get(nodes.size() - 2);
        victim.up = false;
        if (!cluster.runUntil(() -> cluster.everybodyBelieves(victim, MemberState.DEAD), Duration.ofSeconds(6))) {
            return "some node does not detect in time that one is dead";
        }
        Node newcomer = cluster.add(99);
        cluster.link(newcomer, nodes.get(0));
        return cluster.runUntil(() -> cluster.everybodyBelieves(newcomer, MemberState.ALIVE), Duration.ofSeconds(30))
                ? null
                : "some node does not know the new one";
    }
}
