// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.examples.recipes.Cluster.Member;

/** Revokes tokens, some of them twice, and checks each revocation as long as any clock would accept its token. */
final class DenyListJob implements Cluster.Job<DenyList> {

    private record Revocation(int write, String token, Instant expires) {}

    private final Duration longestLife;
    private final List<Revocation> ledger = new ArrayList<>();
    private int tokens;

    DenyListJob(Duration longestLife) {
        this.longestLife = longestLife;
    }

    @Override
    public DenyList start(Member<DenyList> member) {
        // This is the least margin that the page allows: twice the error of a clock.
        return new DenyList(member.replica, member.clock, Cluster.CLOCK_ERROR.multipliedBy(2));
    }

    @Override
    public void work(Cluster<DenyList> cluster) {
        ledger.removeIf(it -> !it.expires().plus(Cluster.CLOCK_ERROR).isAfter(cluster.now()));
        Instant expires = cluster.now().plusMillis(cluster.random.nextLong(longestLife.toMillis()));
        revoke(cluster, "token-" + tokens++, expires);
        if (cluster.random.nextInt(4) == 0 && !ledger.isEmpty()) {
            Revocation again = ledger.get(cluster.random.nextInt(ledger.size()));
            revoke(cluster, again.token(), again.expires());
        }
    }

    private void revoke(Cluster<DenyList> cluster, String token, Instant expires) {
        Member<DenyList> member = cluster.anyMember();
        if (!cluster.hasJumpingClocks()
                && member.clock.instant().isAfter(cluster.now().plus(Cluster.CLOCK_ERROR))
                && !expires.isAfter(member.clock.instant())) {
            return; // this pod takes the token for expired, and the margin does not cover its clock
        }
        member.job.revoke(token, expires);
        ledger.add(new Revocation(cluster.wroteAt(member), token, expires));
    }

    @Override
    public void check(Cluster<DenyList> cluster, Member<DenyList> member) {
        for (Revocation it : ledger) {
            if (!cluster.hasJumpingClocks()
                    && member.knows(it.write())
                    && it.expires().isAfter(member.clock.instant())) {
                assertTrue(
                        member.job.isRevoked(it.token()), () -> it + " has ended early at " + member.clock.instant());
            }
        }
        assertFalse(member.job.isRevoked("token-" + tokens));
    }
}
