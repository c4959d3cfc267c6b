// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.store.ObjectContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change from before an object was emptied and dropped does not keep its later content from expiring. */
final class ExpiryOfReusedNamesTest {

    private static final Duration LIFETIME = Duration.ofHours(16);
    private static final String CART = "cart/ann";

    private long millis = 1_800_000_000_000L;
    private boolean forgets;
    private final Site eu = new Site(1);
    private final Site us = new Site(2);
    private final Site asia = new Site(3);

    private final class Site {
        private final int number;
        private Storage storage = new InMemoryStorage();
        private Replica replica;

        Site(int number) {
            this.number = number;
            replica = open();
        }

        private Replica open() {
            ReplicaBuilder builder = Replica.builder("site-" + number)
                    .id(ReplicaId.of(number))
                    .storage(storage)
                    .time(() -> Instant.ofEpochMilli(millis))
                    .ticker(() -> millis * 1_000_000)
                    .timeToLive("cart/", LIFETIME);
            return (forgets ? builder.forgetAfter(LIFETIME.multipliedBy(2)) : builder).open();
        }

        void restart() {
            replica.close();
            replica = open();
        }
    }

    private void pass(int hours, Site... sites) {
        for (int hour = 0; hour < hours; hour++) {
            millis += Duration.ofHours(1).toMillis();
            Talk.among(Stream.of(sites).map(site -> site.replica).toArray(Replica[]::new));
        }
    }

    /** The cart that the US have filled is deleted and dropped, and Europe fills it again. */
    private void reuseTheCart(Site... present) {
        us.replica.set(CART).add("tea");
        pass(1, eu, us);
        eu.replica.set(CART).delete();
        pass(5, present);
        eu.replica.set(CART).add("milk");
        pass(1, eu, us);
    }

    private List<byte[]> expireInEurope() {
        millis += LIFETIME.toMillis();
        List<byte[]> pushes = Talk.pushes(eu.replica, Replica::expire);
        assertEquals(Set.of(), eu.replica.set(CART).snapshot());
        return pushes;
    }

    private void assertCart(String... items) {
        eu.replica.deltasSince(us.replica.version()).forEach(us.replica::receive);
        Talk.among(eu.replica, us.replica);
        assertEquals(Set.of(items), eu.replica.set(CART).snapshot());
        assertEquals(Set.of(items), us.replica.set(CART).snapshot());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void earlierWriterThatHasRestarted_bringsNothingBack(boolean hasSnapshot) {
        reuseTheCart(eu, us);
        us.restart();
        if (hasSnapshot) {
            us.replica.checkpoint();
            us.restart();
        }
        expireInEurope();
        assertCart();
    }

    @Test
    void earlierWriterThatRestartsAfterTheExpiry_bringsNothingBack() {
        us.replica.counter("sold").increment();
        pass(1, eu, us);
        us.restart();
        us.replica.onPush(push -> {}); // as at a node, whose first contact confirms its later events too
        Talk.exchange(eu.replica, us.replica);
        us.replica.set(CART).add("tea");
        us.replica.set(CART).delete();
        pass(5, eu, us);
        us.replica.receive(Talk.push(eu.replica, each -> each.set(CART).add("milk")));
        expireInEurope().forEach(us.replica::receive);
        us.restart();
        us.replica.expire();
        assertCart();
    }

    @Test
    void earlierWriterThatWasAway_bringsNothingBack() {
        reuseTheCart(eu, asia);
        expireInEurope();
        assertCart();
    }

    @Test
    void concurrentChange_keepsTheCart_evenIfItWasUndone() {
        reuseTheCart(eu, us);
        expireInEurope();
        us.replica.set(CART).add("eggs");
        us.replica.set(CART).remove("eggs");
        us.restart();
        assertCart("milk");
    }

    /** The US store a version that covers the eggs. Europe has that version without the eggs, so its note must not refer to it. */
    @Test
    void versionFromAPeer_hidesNoChangeThatTheExpiryHasNotSeen() {
        reuseTheCart(eu, us);
        us.replica.set("cart/bob").add("jam");
        pass(3, eu, us);
        millis += LIFETIME.toMillis();
        us.replica.set(CART).add("eggs");
        Talk.pushes(us.replica, Replica::expire).forEach(eu.replica::receive);
        assertEquals(1, storedVersions());
        assertEquals(Set.of("milk"), eu.replica.set(CART).snapshot());

        eu.replica.expire();
        assertEquals(Set.of(), eu.replica.set(CART).snapshot());
        assertCart("milk", "eggs");
    }

    /** Europe knows lost events of the US under the number that the eggs get. */
    @Test
    void concurrentChangeAfterAnUnnoticedRestore_keepsTheCart() {
        reuseTheCart(eu, us);
        eu.replica.expire();
        pass(1, eu, us);
        Storage backup = new InMemoryStorage();
        backup.replaceBy(us.storage.loadSnapshot().orElseThrow());
        us.storage.loadRecords().forEach(backup::append);
        Talk.pushes(
                        us.replica,
                        lost -> IntStream.range(0, 20)
                                .forEach(sale -> lost.counter("sold").increment()))
                .forEach(eu.replica::receive);
        us.storage = backup;
        us.restart();
        us.replica.set(CART).add("eggs");
        expireInEurope().forEach(us.replica::receive);
        assertCart("milk", "eggs");
    }

    @Test
    void replicas_shareAboutOneVersionForEachLifetime() {
        List<Site> sites = List.of(eu, us, asia);
        for (int hour = 0; hour < 10 * LIFETIME.toHours(); hour++) {
            Site site = sites.get(hour % sites.size());
            site.replica.set("cart/" + hour).add("tea");
            site.replica.expire();
            pass(1, eu, us, asia);
        }
        long versions = storedVersions();
        assertTrue(versions > 0 && versions <= 12, versions + " versions");
    }

    @Test
    void versionOfManyDevices_isNotStored() {
        for (int number = 100; number < 200; number++) {
            Replica device = new Site(number).replica;
            eu.replica.receive(Talk.push(device, each -> each.set(CART).add("tea")));
        }
        reuseTheCart(eu, us);
        expireInEurope();
        assertEquals(0, storedVersions());
    }

    private long storedVersions() {
        return eu.replica.state().objects().all().stream()
                .filter(entry -> entry.name().startsWith(ObjectContext.EXPIRY_PAGES))
                .flatMap(page -> ((DotMap<?, ?>) page.content()).keys().stream())
                .filter(key -> !key.toString().startsWith("cart/"))
                .count();
    }

    @Test
    @Tag("long")
    void cartsOfAShopWithRestarts_neitherComeBackNorGoEarly() {
        for (int seed = 0; seed < Scale.of(1, 6); seed++) {
            new ExpiryOfReusedNamesTest().runShop(seed);
        }
    }

    private void runShop(int seed) {
        Random random = new Random(seed * 7_919L);
        List<Site> sites = List.of(eu, us, asia);
        forgets = seed % 2 == 0;
        sites.forEach(Site::restart);
        Map<String, Integer> changedAt = new HashMap<>();
        for (int hour = 0; hour < 200; hour++) {
            Site site = sites.get(random.nextInt(sites.size()));
            int number = random.nextInt(30);
            String cart = "cart/" + number;
            boolean deletes = random.nextInt(3) == 0;
            change(site.replica, cart, number % 2 == 0, deletes);
            changedAt.put(cart, hour);
            if (deletes) {
                changedAt.remove(cart);
            }
            Talk.among(eu.replica, us.replica, asia.replica);
            site.replica.expire();
            if (random.nextInt(5) == 0) {
                sites.get(random.nextInt(sites.size())).restart();
            } else if (random.nextInt(20) == 0) {
                site.replica.checkpoint();
            }
            pass(1, eu, us, asia);
            Set<String> shown = eu.replica.names();
            String story = "seed " + seed + ", hour " + hour + ": " + shown + " after changes at " + changedAt;
            assertTrue(changedAt.keySet().containsAll(shown), story);
            for (Map.Entry<String, Integer> each : changedAt.entrySet()) {
                long overdue = hour + 1 - each.getValue() - LIFETIME.toHours();
                assertTrue(shown.contains(each.getKey()) ? overdue <= 3 : overdue >= 0, each + ", " + story);
            }
            changedAt.keySet().retainAll(shown);
        }
    }

    private static void change(Replica replica, String cart, boolean isSet, boolean deletes) {
        if (isSet) {
            replica.set(cart).add("tea");
        } else {
            replica.counterMap(cart).increment("tea");
        }
        if (deletes && isSet) {
            replica.set(cart).delete();
        } else if (deletes) {
            replica.counterMap(cart).delete();
        }
    }
}
