// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;

/**
 * Wrote the files in {@code 0.4.0-expiry.zip}, with the classes of that release: {@code java -cp <released jars>:<test classes>:<kryo5,
 * hash4j> org.crdt4j.released.ExpiryProgram DIRECTORY}. The directory {@code shop} has notes of expiry in its snapshot and in its journal.
 * For each of the two, an export has the objects before their expiry, as a replica that was out of contact would have them.
 *
 * <p>An instance is the virtual time of its replicas.
 */
final class ExpiryProgram {
    /** How long after the start the program wrote the cart that has not expired, and then ended. */
    static final Duration END = Duration.ofDays(45);

    private static final Duration TIME_TO_LIVE = Duration.ofDays(30);
    private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");

    private Duration elapsed = Duration.ZERO;

    void pass(Duration time) {
        elapsed = elapsed.plus(time);
    }

    ReplicaBuilder replica(String name) {
        return Replica.builder(name)
                .time(() -> START.plus(elapsed))
                .ticker(() -> elapsed.toNanos())
                .timeToLive("cart/", TIME_TO_LIVE);
    }

    Replica openShop(Path directory) {
        return replica("shop")
                .storage(DurableStorage.open(directory.resolve("shop")))
                .open();
    }

    static Path exportBeforeExpiry(Path directory, String part) {
        return directory.resolve("before-expiry-in-" + part + ".bin");
    }

    /** Adds to the set, the counter and the text of a cart. */
    static void add(Replica replica, String cart, String item, int cents) {
        replica.set(cart + "/items").add(item);
        replica.counter(cart + "/cents").increment(cents);
        replica.text(cart + "/note").append(item + ";");
    }

    /** Lets two replicas exchange their changes, and what each concludes from those of the other. */
    static void meet(Replica one, Replica other) {
        for (int round = 0; round < 3; round++) {
            one.deltasSince(other.version()).forEach(other::receive);
            other.deltasSince(one.version()).forEach(one::receive);
            one.expire();
            other.expire();
        }
    }

    public static void main(String[] arguments) {
        new ExpiryProgram().write(Path.of(arguments[0]));
    }

    /** The carts for the snapshot are written on day 0 and expire on day 35. Those for the journal follow ten days later. */
    private void write(Path directory) {
        try (Replica shop = openShop(directory);
                Replica firstTill = replica("first till").open();
                Replica secondTill = replica("second till").open()) {
            fillCarts(shop, firstTill, directory, "snapshot");
            pass(Duration.ofDays(10));
            fillCarts(shop, secondTill, directory, "journal");
            pass(Duration.ofDays(25));
            endCarts(shop, firstTill, "snapshot");
            shop.checkpoint();
            pass(Duration.ofDays(10));
            endCarts(shop, secondTill, "journal");
            add(shop, "cart/fresh", "milk", 100);
            shop.expire();
        }
    }

    private static void fillCarts(Replica shop, Replica till, Path directory, String part) {
        for (String cart : List.of("expired", "deleted", "revived")) {
            add(shop, "cart/" + part + "/" + cart, "milk", 100);
        }
        meet(shop, till);
        shop.exportTo(exportBeforeExpiry(directory, part));
    }

    /** The application deletes one cart, and two expire. A concurrent change of the till brings one of these back. */
    private static void endCarts(Replica shop, Replica till, String part) {
        String prefix = "cart/" + part + "/";
        shop.set(prefix + "deleted/items").delete();
        shop.counter(prefix + "deleted/cents").delete();
        shop.text(prefix + "deleted/note").clear();
        shop.expire();
        add(till, prefix + "revived", "tea", 20);
        meet(shop, till);
    }
}
