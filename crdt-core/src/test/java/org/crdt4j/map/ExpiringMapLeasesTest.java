// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.Stamped;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.ReplicaContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares {@link ExpiringMap} with a model of the writes that each replica has received, and of the times by its own clock. Monotonic
 * clocks start at any value and run at different speeds; wall clocks stand still.
 */
class ExpiringMapLeasesTest {

    private static final int HISTORIES = 300;
    private static final List<String> KEYS = List.of("a", "b");

    /** The rule for when an entry is visible; all except the first are faults that the test must detect. */
    enum Rule {
        SILENCE_FOR_THE_LEASE,
        RENEWAL_IS_NO_SIGN_OF_LIFE,
        CLOCKS_ARE_COMPARED,
        TIME_PASSES_ONLY_IN_EXPIRE,
        OLD_NEWS_ARE_A_SIGN_OF_LIFE,
        EXPIRED_FOR_GOOD
    }

    /** A write as it is sent. */
    private record Write(
            String key, HybridTimestamp time, Dot dot, Optional<String> value, long lease, long authorsNow) {

        boolean isNewerThan(Write other) {
            int byTime = time.compareTo(other.time);
            return byTime != 0 ? byTime > 0 : dot.compareTo(other.dot) > 0;
        }
    }

    /** The last write of a key that a replica has received. */
    private static final class Heard {

        private final Write write;
        private long at;
        private boolean expired;

        Heard(Write write, long at) {
            this.write = write;
            this.at = at;
        }

        boolean isOver(long now) {
            return now - at >= write.lease;
        }
    }

    /** A delta, its writes, and the dots that it has or removes. */
    private record Packet(
            Causal<DotMap<String, DotFun<Stamped<Leased<String>>>>> delta, List<Write> writes, Set<Dot> dots) {}

    private static final class Site {

        private final Rule rule;
        private final ExpiringMap<String, String> map;
        private final Map<String, Heard> heard = new HashMap<>();
        private final Set<Write> stored = new HashSet<>();
        private final Set<Dot> seen = new HashSet<>();
        private Map<String, String> mirror = Map.of();
        private long nanos;

        Site(int index, Rule rule, Random random) {
            this.rule = rule;
            nanos = random.nextBoolean() ? Long.MAX_VALUE - random.nextInt(1_000_000) : random.nextLong();
            map = new ExpiringMap<>(
                    ReplicaContext.of(ReplicaId.of(index), new HybridClock(() -> Instant.EPOCH), () -> nanos));
            map.observe(change -> mirror = cast(LastWriterWinsMapLawsTest.reported(mirror, change)));
        }

        @SuppressWarnings("unchecked")
        private static Map<String, String> cast(Object value) {
            return (Map<String, String>) value;
        }

        Packet written(String key, Causal<DotMap<String, DotFun<Stamped<Leased<String>>>>> delta) {
            DotFun<Stamped<Leased<String>>> writes = delta.store().get(key);
            if (delta.isBottom() || writes == null) {
                return new Packet(delta, List.of(), Set.of());
            }
            Leased<String> leased = writes.value(0).value();
            Write write = new Write(
                    key,
                    writes.value(0).time(),
                    writes.dot(0),
                    Optional.ofNullable(leased).map(Leased::value),
                    leased == null ? 0 : TimeUnit.MILLISECONDS.toNanos(leased.leaseMillis()),
                    nanos);
            Set<Dot> dots = new HashSet<>(Set.of(write.dot));
            for (Write other : stored) { // a write also removes the entries that have expired
                Heard last = heard.get(other.key);
                if (other.key.equals(key) || (last.write.value.isPresent() && last.isOver(nanos))) {
                    dots.add(other.dot);
                }
            }
            Packet packet = new Packet(delta, List.of(write), dots);
            hear(packet);
            return packet;
        }

        void hear(Packet packet) {
            stored.removeIf(write -> packet.dots.contains(write.dot) && !packet.writes.contains(write));
            packet.writes.stream().filter(write -> !seen.contains(write.dot)).forEach(stored::add);
            seen.addAll(packet.dots);
            Map<String, Write> newest = new HashMap<>();
            stored.forEach(
                    write -> newest.merge(write.key, write, (one, other) -> one.isNewerThan(other) ? one : other));
            heard.keySet().retainAll(newest.keySet());
            for (Write write : newest.values()) {
                Heard last = heard.get(write.key);
                if (last != null && last.write.equals(write)) {
                    boolean isRepeated = rule == Rule.OLD_NEWS_ARE_A_SIGN_OF_LIFE && packet.writes.contains(write);
                    last.at = isRepeated ? nanos : last.at;
                    continue;
                }
                boolean isRenewal = last != null && last.write.value.equals(write.value);
                boolean keepsAge = rule == Rule.RENEWAL_IS_NO_SIGN_OF_LIFE && isRenewal;
                long at = keepsAge ? last.at : rule == Rule.CLOCKS_ARE_COMPARED ? write.authorsNow : nanos;
                Heard now = new Heard(write, at);
                now.expired = last != null && last.expired && rule == Rule.EXPIRED_FOR_GOOD;
                heard.put(write.key, now);
            }
        }

        void expire() {
            map.expire();
            assertEquals(map.value(), mirror);
            heard.values().forEach(last -> last.expired |= last.isOver(nanos));
        }

        Packet state() {
            return new Packet(map.state(), List.copyOf(stored), Set.copyOf(seen));
        }

        Map<String, String> expected() {
            Map<String, String> shown = new HashMap<>();
            heard.forEach((key, last) -> {
                boolean isOver = last.expired || (rule != Rule.TIME_PASSES_ONLY_IN_EXPIRE && last.isOver(nanos));
                if (!isOver) {
                    last.write.value.ifPresent(value -> shown.put(key, value));
                }
            });
            return shown;
        }
    }

    /* returns a description of the failure, or null */
    private static String run(long seed, Rule rule) {
        Random random = new Random(seed);
        List<Site> sites = new ArrayList<>();
        for (int index = 0; index < 3; index++) {
            sites.add(new Site(index + 1, rule, random));
        }
        List<Packet> packets = new ArrayList<>();
        for (int step = 0; step < 60; step++) {
            Site site = sites.get(random.nextInt(3));
            act(site, sites, packets, random);
            site.map.checkInvariants();
            if (!site.map.reportedValue().equals(site.mirror)) {
                return "step " + step + ": shown " + site.map.reportedValue() + ", reported " + site.mirror;
            }
            if (!site.map.value().equals(site.expected())
                    || site.map.size() != site.expected().size()) {
                return "step " + step + ": shown " + site.map.value() + ", not " + site.expected();
            }
        }
        return null;
    }

    private static void act(Site site, List<Site> sites, List<Packet> packets, Random random) {
        String key = KEYS.get(random.nextInt(KEYS.size()));
        switch (random.nextInt(9)) {
            case 0, 1 ->
                packets.add(site.written(
                        key, site.map.put(key, "v" + random.nextInt(9), Duration.ofMillis(1 + random.nextInt(9)))));
            case 2 -> packets.add(site.written(key, site.map.renew(key)));
            case 3 -> packets.add(site.written(key, site.map.remove(key)));
            case 4, 5 -> {
                if (!packets.isEmpty()) {
                    Packet packet = packets.get(random.nextInt(packets.size()));
                    site.map.join(packet.delta);
                    site.hear(packet);
                }
            }
            case 6 -> {
                Site other = sites.get(random.nextInt(3));
                site.map.join(other.map.state());
                site.hear(other.state());
            }
            case 7 -> site.nanos += TimeUnit.MICROSECONDS.toNanos(random.nextInt(6_000));
            default -> site.expire();
        }
    }

    @Test
    void map_showsWhatWasNotSilentForItsLease() {
        for (long seed = 0; seed < HISTORIES; seed++) {
            assertEquals(null, run(seed, Rule.SILENCE_FOR_THE_LEASE), "seed " + seed);
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SILENCE_FOR_THE_LEASE")
    void otherRule_isCaught(Rule rule) {
        for (long seed = 0; seed < HISTORIES; seed++) {
            if (Objects.nonNull(run(seed, rule))) {
                return;
            }
        }
        fail(rule + " was not told apart in " + HISTORIES + " histories");
    }
}
