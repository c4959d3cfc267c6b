// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.repair;

import static org.crdt4j.internal.SplitMix.mix;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.LogEntry;
import org.crdt4j.replica.message.Fingerprint;
import org.crdt4j.replica.store.DotLimit;
import org.crdt4j.replica.store.DotlessEntry;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectStore;
import org.crdt4j.replica.store.ReplicaSettings;
import org.jspecify.annotations.Nullable;

/**
 * The fingerprint of the values of some objects. It is equal at all replicas with the same version, on any JVM and with any release of the
 * application. So it reads only the JDK's value classes, enums and collections: all other values count as equal.
 */
public final class ValueHash {

    /* larger objects are left out */
    private static final int MAX_ELEMENTS = 100_000;
    private static final int DEEPEST = 16;

    /* their hashCode is specified */
    private static final Set<Class<?>> SPECIFIED = Set.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class);

    /* their toString is specified */
    private static final Set<Class<?>> PRINTED = Set.of(BigInteger.class, BigDecimal.class, UUID.class, Instant.class);

    private final long secret;
    private Fingerprint sum = Fingerprint.ZERO;
    private long work;

    /** Creates the fingerprint of no object. The caller holds the replica's lock. */
    public ValueHash(ReplicaSettings settings, ObjectStore objects) {
        objects.fingerprints().ofVisible(); // finds out which objects are empty
        this.secret = settings.secret();
    }

    /** Adds an object, unless it is large, or its value depends on more than its events. */
    public void add(ObjectEntry<?, ?, ?> entry) {
        work++;
        boolean isTimeless = entry instanceof DotlessEntry ? entry.operations().isEmpty() : entry.canBeCopied();
        if (!entry.isVisible() || !isTimeless) {
            return;
        }
        if (DotLimit.isExceeded(MAX_ELEMENTS, entry::forEachVisibleDot)) {
            work += MAX_ELEMENTS;
            return;
        }
        long value = hashOf(entry);
        long object = mix(secret ^ Fingerprint.hashName(entry.name()));
        sum = sum.plus(new Fingerprint(mix(object + value), mix(object ^ value)));
    }

    private long hashOf(ObjectEntry<?, ?, ?> entry) {
        try {
            return hash(entry.hold(Crdt::value), 0);
        } catch (RuntimeException noValue) { // such as a count beyond a long; every replica gets the same
            return 0;
        }
    }

    public Fingerprint sum() {
        return sum;
    }

    /** Returns the number of objects and elements read so far. */
    public long work() {
        return work;
    }

    private long hash(@Nullable Object value, int depth) {
        work++;
        if (value == null || depth == DEEPEST) {
            return 0;
        } else if (SPECIFIED.contains(value.getClass())) {
            return mix(value.hashCode());
        } else if (PRINTED.contains(value.getClass())) {
            return mix(value.toString().hashCode());
        } else if (value instanceof Enum<?> constant) {
            return mix(constant.name().hashCode());
        } else if (value instanceof byte[] bytes) {
            return mix(Arrays.hashCode(bytes));
        } else if (value instanceof Optional<?> optional) {
            return hash(optional.orElse(null), depth + 1);
        } else if (value instanceof LogEntry<?> entry) {
            return hash(entry.item(), depth + 1);
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return mix(31 * hash(entry.getKey(), depth + 1) + hash(entry.getValue(), depth + 1));
        } else if (value instanceof Map<?, ?> map) {
            return elements(map.entrySet(), depth);
        }
        return value instanceof Collection<?> elements ? elements(elements, depth) : 1;
    }

    private long elements(Collection<?> elements, int depth) {
        long result = elements.size();
        if (elements.size() <= MAX_ELEMENTS) {
            long order = elements instanceof List ? 31 : 1;
            for (Object element : elements) {
                result = order * result + hash(element, depth + 1);
            }
        }
        return mix(result);
    }
}
