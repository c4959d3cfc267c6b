// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.crdt4j.codec.Codec;

/** A mutable value of an application. It counts the calls of its methods, which only the library makes. */
class Bean {
    /* Each version of the library has its own copy of this class, and runs one history at a time. */
    static final Map<String, Integer> CALLS = new TreeMap<>();

    static final Codec CODEC = Codec.builder()
            .register(Bean.class, 100)
            .register(Fluent.class, 101)
            .register(Caching.class, 102)
            .register(Lazy.class, 103)
            .register(Samples.Price.class, 104, Samples.Price.HISTORY)
            .build();

    String text = "a";

    static void count(String method) {
        CALLS.merge(method, 1, Integer::sum);
    }

    String getText() {
        count("getText");
        return text;
    }

    /** Makes a random edit in place. */
    void change(SplittableRandom random) {
        text = Character.toString('a' + random.nextInt(3));
    }

    String content() {
        return text;
    }

    @Override
    public final boolean equals(Object other) {
        return other instanceof Bean bean && bean.content().equals(content());
    }

    @Override
    public final int hashCode() {
        return content().hashCode();
    }

    @Override
    public String toString() {
        return "<" + content() + ">";
    }

    /** Has a setter that is named like its field. */
    static final class Fluent extends Bean {
        boolean done;

        Fluent done() {
            count("done");
            done = true;
            return this;
        }

        @Override
        void change(SplittableRandom random) {
            if (random.nextInt(3) == 0) {
                super.change(random);
            } else {
                done = !done;
            }
        }

        @Override
        String content() {
            return done ? text + " done" : text;
        }
    }

    /** Has a transient cache, which an edit clears. */
    static final class Caching extends Bean {
        final transient List<String> cache = new ArrayList<>();

        List<String> getWords() {
            count("getWords");
            if (cache.isEmpty()) {
                cache.add(text);
            }
            return cache;
        }

        @Override
        void change(SplittableRandom random) {
            super.change(random);
            cache.clear();
        }

        @Override
        public String toString() {
            return cache.isEmpty() ? super.toString() : "<" + text + " cached " + cache.get(0) + ">";
        }
    }

    /** Has a getter that fills in a default, which a user may also choose. */
    static final class Lazy extends Bean {
        String unit;

        String getUnit() {
            count("getUnit");
            if (unit == null) {
                unit = "kg";
            }
            return unit;
        }

        @Override
        void change(SplittableRandom random) {
            if (random.nextBoolean()) {
                super.change(random);
            } else {
                unit = random.nextInt(3) == 0 ? "lb" : "kg";
            }
        }

        @Override
        String content() {
            return unit == null ? text : text + " " + unit;
        }
    }
}
