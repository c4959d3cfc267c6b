// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Processes and the assignment of shards fail while others write or close. In the end all instances agree, a new one too, and nothing is missing
 * that was confirmed, or accepted by an instance that has closed.
 */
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
                first.kill(); // close() would throw only if the displacement has met an unconfirmed change
            }
        }
    }

    /* The kill and the start both move the writing of states between the instances. */
    @Test
    void oneClosesAtARandomMoment_whileOneIsKilledAndRestarts() throws Exception {
        for (long seed : Scale.seeds(3)) {
            System.out.println("An instance closes with the seed " + seed);
            SplittableRandom random = new SplittableRandom(seed);
            Shutdown shutdown = new Shutdown("closing" + seed, cluster.open("a", 100));
            KafkaObjects b = cluster.open("b", 100);
            Writer y = new Writer("y" + seed, b);
            y.awaitRounds(3);
            int moment = random.nextInt(3);
            for (int step = 0; step < 3; step++) {
                if (step <= moment) {
                    shutdown.write(1 + random.nextInt(300));
                }
                if (step == moment) {
                    shutdown.begin();
                }
                if (step == 0) {
                    b.kill();
                    cluster.stop(y);
                } else if (step == 1) {
                    b = cluster.open("b", 100);
                }
            }
            try (KafkaObjects restarted = b) {
                cluster.checkStored(shutdown);
                cluster.checkAgreement(restarted);
            }
        }
    }

    /* The first instance reads nothing more, so it learns of its successor only while it closes. */
    @Test
    void nameUsedTwice_whileTheFirstOneCloses_closeReportsItsLoss() throws Exception {
        String name = SharedBroker.name();
        KafkaObjectsBuilder builder = SharedBroker.builder(name).instance("a").shards(1);
        KafkaObjects first = builder.open();
        Shutdown shutdown = new Shutdown("first", first);
        try (Logged log = new Logged("under the name of this instance");
                KafkaObjects second = builder.open()) {
            synchronized (first.engine().shards.all().get(0).inbox) {
                second.confirm(() -> second.counter("orders").increment()).join();
                shutdown.write(10);
                shutdown.begin();
            }
            Throwable failure = assertThrows(ExecutionException.class, shutdown::reportsLoss)
                    .getCause();
            assertEquals(KafkaObjectsException.Reason.DISPLACED, ((KafkaObjectsException) failure).reason());
            assertFalse(log.lines().isEmpty());
        }
        try (KafkaObjects fresh = builder.open()) {
            assertEquals(Writer.OBJECTS, shutdown.missingAt(fresh).get(0), "the first change that is lost");
        }
    }
}
