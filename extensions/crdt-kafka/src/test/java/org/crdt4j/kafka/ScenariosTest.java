// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Processes and the assignment of shards fail while others write. In the end all instances agree, a new one too, and nothing confirmed is missing. */
@Tag("long")
final class ScenariosTest {

    private final Cluster cluster = new Cluster();

    @Test
    void oneIsKilledAndOneJoins_whileStatesAreWritten() throws Exception {
        for (int round = 0; round < Scale.of(1); round++) {
            KafkaObjects a = cluster.open("a", 100);
            KafkaObjects b = cluster.open("b", 100);
            Writer x = new Writer("x" + round, a);
            Writer y = new Writer("y" + round, b);
            x.awaitRounds(3);
            y.awaitRounds(3);
            b.kill();
            cluster.stop(y);
            try (a;
                    KafkaObjects c = cluster.open("c", 100)) {
                Writer z = new Writer("z" + round, c);
                z.awaitRounds(3);
                Await.until(() -> a.stats().statesWritten() + c.stats().statesWritten() > 2);
                cluster.stop(x);
                cluster.stop(z);
                cluster.checkAgreement(a, c);
            }
        }
    }

    @Test
    void killedAgainAndAgain_itGoesOnUnderItsIdentity() throws Exception {
        try (KafkaObjects b = cluster.open("b", 100)) {
            Writer y = new Writer("y", b);
            for (int epochId = 0; epochId < Scale.of(3); epochId++) {
                KafkaObjects a = cluster.open("a", 100);
                Writer x = new Writer("x" + epochId, a);
                x.awaitRounds(3);
                a.kill();
                cluster.stop(x);
            }
            cluster.stop(y);
            cluster.checkAgreement(b);
            b.version().versions().values().forEach(version -> assertTrue(version.size() <= 2, version.toString()));
        }
    }

    @Test
    void nameUsedTwice_theFirstOneGoesOnUnderAnother_andLosesNothingConfirmed() throws Exception {
        try (KafkaObjects first = cluster.open("a", 100)) {
            Writer x = new Writer("x", first);
            x.awaitRounds(3);
            try (KafkaObjects second = cluster.open("a", 100)) {
                Writer y = new Writer("y", second);
                y.awaitRounds(3);
                x.awaitRounds(3);
                cluster.stop(x);
                cluster.stop(y);
                cluster.checkAgreement(first, second);
                assertTrue(first.stats().displaced() > 0);
                assertEquals(0, second.stats().displaced());
            }
        }
    }
}
