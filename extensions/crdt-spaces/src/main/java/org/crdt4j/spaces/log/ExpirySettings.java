// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.log;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.crdt4j.spaces.store.Store;

/**
 * The settings that delete data, or a part of them. Immutable.
 *
 * @param times the times to live in milliseconds, by prefix. In a part, -1 exempts a longer prefix from the time of a shorter one
 * @param forgetAfterMillis 0 if traces are kept
 */
public record ExpirySettings(SortedMap<String, Long> times, long forgetAfterMillis) {

    /** The settings under which only the entries of expiring maps expire. */
    public static final ExpirySettings NONE = new ExpirySettings(new TreeMap<>(), 0);

    private static final long KEPT = -1;

    public static ExpirySettings of(Map<String, Duration> timesToLive, long forgetAfterMillis) {
        SortedMap<String, Long> times = new TreeMap<>();
        timesToLive.forEach((prefix, time) -> times.put(prefix, time.toMillis()));
        return new ExpirySettings(times, forgetAfterMillis);
    }

    /** Returns the stored form. Its hash is the stamp, so it must not change. */
    public byte[] encode() {
        StringBuilder text = new StringBuilder(equals(NONE) ? "" : forgetAfterMillis + ";");
        times.forEach((prefix, millis) -> text.append(millis + " " + prefix.length() + " " + prefix));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Reads what {@link #encode} has returned for settings other than {@link #NONE}. */
    public static ExpirySettings decode(byte[] encoded) {
        String[] head = new String(encoded, StandardCharsets.UTF_8).split(";", 2);
        SortedMap<String, Long> times = new TreeMap<>();
        String rest = head[1];
        while (!rest.isEmpty()) {
            String[] parts = rest.split(" ", 3);
            int length = Integer.parseInt(parts[1]);
            times.put(parts[2].substring(0, length), Long.parseLong(parts[0]));
            rest = parts[2].substring(length);
        }
        return new ExpirySettings(times, Long.parseLong(head[0]));
    }

    /** Returns a hash of 24 bits that is not 0. Except for {@link #NONE}, release 0.5.0 had another, which it put on other services' spaces too. */
    public int stamp() {
        return stampOf(encode());
    }

    public static int stampOf(byte[] encoded) {
        long hash = UUID.nameUUIDFromBytes(encoded).getLeastSignificantBits();
        return (int) Math.max(1, Store.Head.stamped(0, (int) hash));
    }

    public boolean hasTimesToLive() {
        return !times.isEmpty();
    }

    /** Returns whether the objects with a name have a time to live. */
    public boolean expires(String name) {
        return timeOf(name, times) != KEPT;
    }

    /* Of the prefixes that fit, the longest is sorted last. */
    private static long timeOf(String name, SortedMap<String, Long> times) {
        long millis = KEPT;
        for (Map.Entry<String, Long> each : times.entrySet()) {
            millis = name.startsWith(each.getKey()) ? each.getValue() : millis;
        }
        return millis;
    }

    /** Returns whether these settings have some time to live for every name that has one in the others. */
    public boolean covers(ExpirySettings others) {
        return prefixesWith(others).stream().filter(others::expires).allMatch(this::expires);
    }

    /** Returns the times to live of the names to which other settings give the same time. */
    public ExpirySettings sharedWith(ExpirySettings others) {
        return part(others, true);
    }

    /** Returns the times to live of the names to which other settings give another time, or none. */
    public ExpirySettings notSharedWith(ExpirySettings others) {
        return part(others, false);
    }

    private ExpirySettings part(ExpirySettings others, boolean isShared) {
        SortedMap<String, Long> part = new TreeMap<>();
        for (String prefix : prefixesWith(others)) {
            long own = timeOf(prefix, times);
            long millis = (own == timeOf(prefix, others.times)) == isShared ? own : KEPT;
            if (millis != timeOf(prefix, part)) {
                part.put(prefix, millis);
            }
        }
        return new ExpirySettings(part, 0);
    }

    private SortedSet<String> prefixesWith(ExpirySettings others) {
        SortedSet<String> prefixes = new TreeSet<>(times.keySet());
        prefixes.addAll(others.times.keySet());
        return prefixes;
    }

    /** Returns the settings that lack exactly one of these. */
    public List<ExpirySettings> withOneLess() {
        List<ExpirySettings> all = new ArrayList<>();
        if (forgetAfterMillis != 0) {
            all.add(new ExpirySettings(times, 0));
        }
        for (String prefix : times.keySet()) {
            SortedMap<String, Long> others = new TreeMap<>(times);
            others.remove(prefix);
            all.add(new ExpirySettings(others, forgetAfterMillis));
        }
        return all;
    }
}
