// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

/**
 * The counters of the membership protocol.
 *
 * @param probes how many probes were started
 * @param indirectProbes how many of them needed relays
 * @param suspicions how often a probe by this node made or confirmed a suspicion
 * @param refutations how often this node refuted a wrong state about itself
 * @param deaths how often this node itself declared a member dead
 * @param health the health score from 0 (healthy) to 8: how much longer the timeouts are because of faults on this node
 */
public record MembershipCounters(
        long probes, long indirectProbes, long suspicions, long refutations, long deaths, int health) {}
