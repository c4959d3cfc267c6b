// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import org.crdt4j.house.Scale;
import org.crdt4j.mutable.InPlaceModel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No change in place is lost in a replica that is closed and opened again while forms are open. */
@Tag("slow")
final class InPlaceModelTest {

    private static final class Reopened implements InPlaceModel.Host {

        private final InMemoryStorage storage = new InMemoryStorage();
        private final boolean collectsGarbage;
        private Replica replica = open();

        Reopened(boolean collectsGarbage) {
            this.collectsGarbage = collectsGarbage;
        }

        private Replica open() {
            return Replica.builder("plant")
                    .codec(InPlaceModel.CODEC)
                    .storage(storage)
                    .open();
        }

        @Override
        public ReplicaObjects objects() {
            return replica;
        }

        @Override
        public void unload() {
            replica.close();
            replica = open();
            if (collectsGarbage) {
                System.gc();
            }
        }

        @Override
        public boolean staysOpen() {
            return false;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void randomEdits_areAllStored(int users) {
        for (int seed = 0; seed < Scale.of(1, 20); seed++) {
            Reopened host = new Reopened(seed % 8 == 0);
            InPlaceModel.play(host, seed, users, 3, 40);
            host.replica.close();
        }
    }
}
