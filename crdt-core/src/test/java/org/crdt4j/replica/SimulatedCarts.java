// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;

/**
 * The objects of a {@link ProtocolSimulation} that have a time to live. Whether an old item is written back depends on the schedule, and
 * {@link ExpiryLawTest} has the law for that. Here the replicas have to agree, keep each recent item, double none, and delete everything in the end.
 */
final class SimulatedCarts {

    /* a counter has no digits for more */
    private static final int MOST_ITEMS = 30;

    /* An item is the index of the time at which it was added. */
    private record Cart(Shelf shelf, List<Long> addedAt, Set<Integer> removed) {}

    private final SplittableRandom random;
    private final LongSupplier now;
    private final long skewMillis;
    private final Duration lifetime;
    private final List<Cart> carts = new ArrayList<>();

    /** Draws the types and the time to live. The skew is the most by which the clocks of two replicas differ. */
    SimulatedCarts(long seed, LongSupplier now, long skewMillis) {
        this.now = now;
        this.skewMillis = skewMillis;
        random = new SplittableRandom(seed);
        lifetime = Duration.ofMinutes(2L << random.nextInt(7));
        List<Shelf> shelves = new ArrayList<>(Shelf.ofEveryType());
        while (carts.size() < 3) {
            carts.add(new Cart(shelves.remove(random.nextInt(shelves.size())), new ArrayList<>(), new HashSet<>()));
        }
    }

    ReplicaBuilder withTimeToLive(ReplicaBuilder builder) {
        return builder.ticker(() -> now.getAsLong() * 1_000_000).timeToLive("cart/", lifetime);
    }

    long lifetimeMillis() {
        return lifetime.toMillis();
    }

    /** Returns the milliseconds before the next step, which are occasionally enough for an expiry. */
    long drawPause() {
        return random.nextInt(40) == 0 ? random.nextLong(3 * lifetimeMillis() / 2) : 0;
    }

    /** May add an item, remove one, or delete what has expired. */
    void act(Replica replica) {
        Cart cart = carts.get(random.nextInt(carts.size()));
        List<Integer> items = cart.shelf.items().apply(replica);
        int choice = random.nextInt(40);
        if (choice < 4 && cart.addedAt.size() < MOST_ITEMS) {
            cart.shelf.add().apply(replica, random.nextInt(items.size() + 1), cart.addedAt.size());
            cart.addedAt.add(now.getAsLong());
        } else if (choice == 4 && !items.isEmpty()) {
            int index = random.nextInt(items.size());
            cart.shelf.remove().apply(replica, index, items.get(index));
            List<Integer> left = cart.shelf.items().apply(replica);
            cart.removed.add(items.get(index));
            items.stream().filter(item -> !left.contains(item)).forEach(cart.removed::add);
        } else if (choice == 5) {
            replica.expire();
        }
    }

    /** Checks replicas that have the same events, and returns the number of items that have expired. */
    int check(List<Replica> replicas, boolean hasLostStorage) {
        int expired = 0;
        for (Cart cart : carts) {
            List<Integer> items = cart.shelf.items().apply(replicas.get(0));
            replicas.forEach(replica -> assertEquals(items, cart.shelf.items().apply(replica), cart.shelf.name()));
            assertEquals(items.stream().distinct().toList(), items, cart.shelf.name());
            for (int item = 0; item < cart.addedAt.size() && !hasLostStorage; item++) {
                if (!items.contains(item) && !cart.removed.contains(item)) {
                    long age = now.getAsLong() - cart.addedAt.get(item);
                    assertTrue(
                            age + skewMillis >= lifetimeMillis(),
                            cart.shelf.name() + " has lost item " + item + " after " + age + " ms of " + lifetime);
                    expired++;
                }
            }
        }
        return expired;
    }

    void checkExpired(List<Replica> replicas) {
        for (Cart cart : carts) {
            replicas.forEach(replica -> assertEquals(
                    List.of(), cart.shelf.items().apply(replica), cart.shelf.name() + " after its time to live"));
        }
    }
}
