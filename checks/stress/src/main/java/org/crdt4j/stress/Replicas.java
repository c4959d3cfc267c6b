// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.stress;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.store.SyncRules;

/** Small replicas, of which jcstress makes a new one for each meeting. */
final class Replicas {

    /** The number of reads without a change after which an object is read without a lock. */
    static final int READS_TO_PUBLISH = 256;

    /** The system property that breaks all replicas on purpose: a change does not withdraw the published value. */
    static final String KEEPS_PUBLISHED = "crdt4j.stress.keepsPublished";

    private Replicas() {}

    static Replica open(long number) {
        ReplicaBuilder builder = Replica.builder("replica-" + number).parts().id(ReplicaId.of(number));
        if (Boolean.getBoolean(KEEPS_PUBLISHED)) {
            keepPublished(builder);
        }
        return builder.open();
    }

    private static void keepPublished(ReplicaBuilder builder) {
        try {
            Method rules = ReplicaBuilder.class.getDeclaredMethod("rules", SyncRules.class);
            rules.setAccessible(true);
            rules.invoke(builder, new SyncRules() {
                @Override
                public boolean unpublishesBeforeChange() {
                    return false;
                }
            });
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException(missing);
        }
    }

    static void repeat(int times, Runnable read) {
        for (int time = 0; time < times; time++) {
            read.run();
        }
    }

    /** What a replica tells its peers about its first change. */
    static byte[] pushOf(long number, Consumer<Replica> change) {
        try (Replica peer = open(number)) {
            List<byte[]> pushed = new ArrayList<>();
            peer.onPush(pushed::add);
            change.accept(peer);
            return pushed.get(0);
        }
    }
}
