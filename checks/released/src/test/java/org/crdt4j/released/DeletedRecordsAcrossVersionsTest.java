// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replicas of the last release and of today's version edit and delete one record, and then show the same. */
@Tag("slow")
final class DeletedRecordsAcrossVersionsTest {

    private static final int STEPS = 8;

    private final List<AnyBoat> replicas = List.of(
            new BoatProgram(), new BoatProgram(), ReleasedVersion.last().start(AnyBoat.class, BoatProgram.class));

    @Test
    void allAgree_onlyADeletionHidesTheRecord_andEditsLeaveNoHalf() {
        for (int seed = 0; seed < Scale.of(8, 300); seed++) {
            int writers = 2 + seed % 2;
            boolean isDeleted = play(new SplittableRandom(seed), writers);

            List<String> shown = replicas.get(0).shown();
            for (AnyBoat other : replicas) {
                assertEquals(shown, other.shown(), "seed " + seed);
            }
            if (!isDeleted) {
                assertTrue(shown.get(0).contains("name=Gull"), "seed " + seed + ": " + shown);
            } else {
                assertEquals(List.of("absent", "exists: false"), shown.subList(0, 2), "seed " + seed);
            }
        }
    }

    /* Returns whether one of the first replicas, which are the writers, has deleted the record. */
    private boolean play(SplittableRandom random, int writers) {
        for (int index = 0; index < replicas.size(); index++) {
            replicas.get(index).open(index + 1);
        }
        replicas.get(random.nextInt(writers)).create();
        exchange();
        boolean isDeleted = false;
        for (int step = 1; step <= STEPS; step++) {
            AnyBoat writer = replicas.get(random.nextInt(writers));
            int choice = random.nextInt(AnyBoat.EDITS + 4);
            if (choice < AnyBoat.EDITS) {
                writer.edit(choice, step);
            } else if (choice == AnyBoat.EDITS) {
                writer.delete();
                isDeleted = true;
            } else {
                writer.receive(replicas.get(random.nextInt(writers)).messages());
            }
        }
        exchange();
        return isDeleted;
    }

    private void exchange() {
        replicas.forEach(from -> replicas.forEach(to -> to.receive(from.messages())));
    }
}
