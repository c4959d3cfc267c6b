// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.ways;

import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;

/** The arguments of the next write. The first writes fill an object, and the later ones keep it at about that size. */
final class Input {

    /* so many insertions in a row, and then as many removals */
    private static final int WORD = 8;

    private static final List<String> VALUES = uuids(1_024, 1);

    private final SplittableRandom random = new SplittableRandom(2);
    private final List<String> keys;
    private int number;
    private int chosen;
    private int cursor;

    Input(int size) {
        keys = uuids(size, 3);
    }

    private static List<String> uuids(int count, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        return Stream.generate(() -> new UUID(random.nextLong(), random.nextLong()).toString())
                .limit(count)
                .toList();
    }

    /** Makes a number of writes, each with the next arguments. */
    void repeat(int writes, Runnable write) {
        for (int count = 0; count < writes; count++) {
            write.run();
            number++;
            if (isFilling()) {
                chosen = number;
                cursor = number;
            } else {
                int step = (number - size()) % (2 * WORD);
                chosen = random.nextInt(size());
                cursor = step == 0 ? chosen : cursor + (step < WORD ? 1 : step > WORD ? -1 : 0);
            }
        }
    }

    int size() {
        return keys.size();
    }

    boolean isFilling() {
        return number < size();
    }

    /** Returns the next number while the object is filled, and then a random one below the size. */
    int chosen() {
        return chosen;
    }

    String key() {
        return keys.get(chosen);
    }

    String value() {
        return VALUES.get(number % VALUES.size());
    }

    /** Returns whether a set, a list or a text gets an element. Otherwise it loses one that it has just got. */
    boolean inserts() {
        return isFilling() || (number - size()) % (2 * WORD) < WORD;
    }

    /** Returns the index of that element in a list or a text. */
    int cursor() {
        return cursor;
    }

    /** Returns that element of a set. */
    String element() {
        return isFilling() ? key() : VALUES.get(cursor % VALUES.size());
    }

    /** Returns the number of folders in a tree. They are its first nodes, and hold all others. */
    int folders() {
        return size() / 10;
    }

    int folder() {
        return number % folders();
    }

    /** Returns a random node that is no folder. */
    int file() {
        return folders() + chosen % (size() - folders());
    }
}
