// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.scale;

import java.util.List;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Storage;

/** Objects of a {@link Replica}, of which a third each are registers, counters and sets. Two other replicas have changed some of them. */
final class OurObjects implements AutoCloseable {

    /** The elements of each set. */
    static final List<String> ELEMENTS = List.of("red", "green", "blue");

    private static final int CHANGED_BY_OTHERS = 100;

    private final Replica replica;
    private final int size;
    private long updates;

    OurObjects(int size) {
        this(size, Storage.none());
    }

    OurObjects(int size, Storage storage) {
        this.size = size;
        replica = Replica.builder("first").storage(storage).open();
        for (int object = 0; object < size; object++) {
            make(replica, object);
        }
        for (String name : List.of("second", "third")) {
            try (Replica other = Replica.builder(name).open()) {
                for (int object = 1; object < CHANGED_BY_OTHERS; object += 3) {
                    other.counter(name(object)).increment();
                }
                other.deltasSince(VersionVector.empty()).forEach(replica::receive);
            }
        }
    }

    /** Creates an object; its number determines the type. */
    static void make(Replica replica, int object) {
        String name = name(object);
        switch (object % 3) {
            case 0 -> replica.register(name).assign("value" + object);
            case 1 -> replica.counter(name).increment();
            default -> replica.set(name).addAll(ELEMENTS);
        }
    }

    static String name(int object) {
        return "object/" + object;
    }

    Replica replica() {
        return replica;
    }

    /** Changes the given number of objects, spread over all. */
    void change(int count) {
        for (int i = 0; i < count; i++) {
            touch((int) ((long) i * size / count));
        }
    }

    private void touch(int object) {
        String name = name(object);
        switch (object % 3) {
            case 0 -> replica.register(name).assign("value" + ++updates);
            case 1 -> replica.counter(name).increment();
            default -> replica.set(name).add(ELEMENTS.get(1));
        }
    }

    @Override
    public void close() {
        replica.close();
    }
}
