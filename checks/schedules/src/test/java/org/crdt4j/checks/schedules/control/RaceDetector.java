// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.control;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds two accesses, one of them a write, that the memory model does not order. It keeps a vector clock for each thread and each channel, so
 * it finds them on any processor, and whether or not they have overlapped. One detector watches one run. Thread-safe.
 */
final class RaceDetector {

    private static final ClassValue<Boolean> HAS_ONLY_FINAL_FIELDS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    .flatMap(each -> Stream.of(each.getDeclaredFields()))
                    .allMatch(field -> (field.getModifiers() & (Modifier.FINAL | Modifier.STATIC)) != 0);
        }
    };

    private final IdentityHashMap<Thread, Actor> actors = new IdentityHashMap<>();
    private final Map<Channel, int[]> channels = new HashMap<>();
    private final IdentityHashMap<Object, Map<Object, Cell>> cells = new IdentityHashMap<>();

    /* the first write to a field of each object that has only final fields */
    private final IdentityHashMap<Object, Access> publications = new IdentityHashMap<>();
    private final Map<String, Set<String>> races;

    private static final class Actor {
        final int number;
        int[] clock;

        /* A thread that reads an object with final fields also sees the arrays and collections behind these, even through a race. */
        final Map<Integer, Integer> behindFinalFields = new HashMap<>();

        /* the channel of a call that has begun; if the call throws, no hook follows it */
        @Nullable
        Channel pending;

        Actor(int number) {
            this.number = number;
            clock = new int[number + 1];
            clock[number] = 1;
        }

        boolean follows(Access earlier) {
            return earlier.actor < clock.length && earlier.time <= clock[earlier.actor];
        }
    }

    private record Access(int actor, int time, Site site) {}

    /** The last write of a field, an element or a collection, and the last read of each thread since then. */
    private static final class Cell {
        @Nullable
        Access write;

        final List<Access> reads = new ArrayList<>(1);
    }

    /** Creates a detector that adds the name of each race to a map, with the pairs of its places. */
    RaceDetector(Map<String, Set<String>> races) {
        this.races = races;
    }

    /** Returns the threads that have run code of the library, or that it has started. */
    synchronized List<Thread> threads() {
        return List.copyOf(actors.keySet());
    }

    synchronized void release(Channel channel) {
        Actor actor = current();
        channels.put(channel, joined(channels.get(channel), actor.clock));
        if (channel.isCollection()) {
            channels.put(Channel.OF_VIEWS, joined(channels.get(Channel.OF_VIEWS), actor.clock));
        }
        if (channel.holder() instanceof Thread started && channel.equals(Channel.ofThread(started))) {
            Actor child = actorOf(started);
            child.clock = joined(child.clock, actor.clock);
        }
        actor.clock[actor.number]++;
    }

    synchronized void beginAcquiring(Channel channel) {
        current().pending = channel;
    }

    synchronized void acquire(Channel channel) {
        Actor actor = current();
        actor.clock = joined(actor.clock, channels.get(channel));
        if (channel.holder() instanceof Thread ended && ended.getState() == Thread.State.TERMINATED) {
            actor.clock = joined(actor.clock, actorOf(ended).clock);
        }
    }

    /** Records an access to a field, with its value if that is an object. */
    synchronized void accessField(Object holder, @Nullable Object value, Site site) {
        Access access = access(holder, site.member(), site);
        if (value != null && site.writes() && HAS_ONLY_FINAL_FIELDS.get(value.getClass())) {
            publications.putIfAbsent(value, access);
        } else if (!site.writes() && races.containsKey(site.member()) && publications.containsKey(value)) {
            Access publication = publications.get(value);
            current().behindFinalFields.merge(publication.actor, publication.time, Math::max);
        }
    }

    /** Records an access to an element of an array, or to a collection. */
    synchronized void accessElement(Object holder, int index, Site site) {
        access(holder, index, site);
    }

    private Access access(Object holder, Object key, Site site) {
        Actor actor = current();
        Cell cell = cells.computeIfAbsent(holder, all -> new HashMap<>(4)).computeIfAbsent(key, one -> new Cell());
        Access access = new Access(actor.number, actor.clock[actor.number], site);
        if (cell.write != null && !actor.follows(cell.write)) {
            boolean isFrozen = key instanceof Integer
                    && !site.writes()
                    && cell.write.time <= actor.behindFinalFields.getOrDefault(cell.write.actor, 0);
            if (!isFrozen) {
                report(holder, key, cell.write.site, site);
            }
        }
        if (site.writes()) {
            for (Access read : cell.reads) {
                if (!actor.follows(read)) {
                    report(holder, key, site, read.site);
                }
            }
            cell.write = access;
            cell.reads.clear();
        } else {
            cell.reads.removeIf(read -> read.actor == actor.number);
            cell.reads.add(access);
        }
        return access;
    }

    private void report(Object holder, Object key, Site write, Site other) {
        String name = key instanceof String field ? field : holder.getClass().getSimpleName() + " of " + write.type();
        races.computeIfAbsent(name, first -> new ConcurrentSkipListSet<>()).add(write + ", " + other);
    }

    private Actor current() {
        Actor actor = actorOf(Thread.currentThread());
        if (actor.pending != null) {
            actor.clock = joined(actor.clock, channels.get(actor.pending));
            actor.pending = null;
        }
        return actor;
    }

    private Actor actorOf(Thread thread) {
        return actors.computeIfAbsent(thread, first -> new Actor(actors.size()));
    }

    /* Raises the first clock to the second, in place if it is long enough. */
    private static int[] joined(int @Nullable [] clock, int @Nullable [] other) {
        int[] result = clock == null ? new int[0] : clock;
        if (other != null) {
            result = result.length < other.length ? Arrays.copyOf(result, other.length) : result;
            for (int index = 0; index < other.length; index++) {
                result[index] = Math.max(result[index], other[index]);
            }
        }
        return result;
    }
}
