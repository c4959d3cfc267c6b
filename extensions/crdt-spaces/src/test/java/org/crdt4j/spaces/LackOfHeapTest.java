// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.testing.Await.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.faults.Cable;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SyncStatus;
import org.crdt4j.threads.ThreadStarts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers and devices whose pools and stores throw an {@link OutOfMemoryError} at chosen calls, or whose threads cannot be started. */
@Tag("slow")
@SuppressWarnings("try") // a refusal of threads only has to last for its block
final class LackOfHeapTest {

    private static final String CART = "cart";

    private final Store database = new MemoryStore();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final AtomicInteger failuresLeft = new AtomicInteger();
    private volatile String failing = "";
    private volatile Error error = new OutOfMemoryError("Java heap space");

    @AfterEach
    void close() throws Exception {
        failing = "";
        for (int index = opened.size() - 1; index >= 0; index--) {
            opened.get(index).close();
        }
    }

    private void failTwice(String place) {
        failuresLeft.set(2);
        failing = place;
    }

    private void pass(String place) {
        if (place.equals(failing) && failuresLeft.getAndDecrement() > 0) {
            throw error;
        }
    }

    private <T> T failing(Class<T> type, Object real, String name) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, call, values) -> {
            pass(name + " " + call.getName());
            try {
                Object result = call.invoke(real, values);
                pass(name + " after " + call.getName());
                return result instanceof Store.Lease ? failing(Store.Lease.class, result, name) : result;
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        }));
    }

    private Executor failing(Executor pool, String place) {
        return task -> {
            pass(place);
            pool.execute(task);
        };
    }

    private Spaces open(String name, Store store, SpacesBuilder builder) {
        Spaces spaces = builder.store(failing(Store.class, store, name))
                .pollEvery(Duration.ofMillis(20))
                .open((role, pool) -> failing(pool, name + " " + role), Engine::start);
        opened.add(spaces);
        return spaces;
    }

    private Spaces server(String name) {
        return open(name, database, Spaces.builder(name));
    }

    private static CompletableFuture<Void> add(Spaces spaces, String item) {
        Space cart = spaces.space(CART);
        return cart.confirm(() -> cart.<String>set("items").add(item));
    }

    private static boolean has(Spaces spaces, String item) {
        return spaces.space(CART).<String>set("items").contains(item);
    }

    private void assertRepaired(Spaces... all) {
        assertTrue(failuresLeft.get() < 2, "nothing has failed");
        for (Spaces spaces : all) {
            assertEquals(Optional.empty(), spaces.threadFailure());
            until("the spaces store again", () -> spaces.stats().isStoring());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop reader", "shop callbacks", "shop append", "shop after append", "shop read"})
    void aServerReadsAndStoresAgain(String place) {
        Spaces shop = server("shop");
        Spaces other = server("other");
        done(add(shop, "milk"));

        failTwice(place);
        done(add(other, "tea"));
        until("the change of the other server has arrived", () -> has(shop, "tea"));
        for (int item = 0; item < 100 && failuresLeft.get() > 0; item++) { // a commit may end before its future is made
            done(add(shop, "item " + item));
        }
        done(add(shop, "rice"));

        until("the other server has the change", () -> has(other, "rice"));
        assertRepaired(shop);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "phone client",
                "phone tracks",
                "phone callbacks",
                "phone append",
                "phone connect",
                "phone schedule",
                "shop connections",
                "shop append"
            })
    void aDeviceDeliversAndReceivesAgain(String place) {
        Spaces shop = server("shop");
        SpaceEndpoint endpoint = SpaceEndpoint.<String>builder(
                        shop, (token, handshake) -> Optional.of(token), (user, space) -> Access.WRITE)
                .build();
        opened.add(endpoint);
        Cable cable = new Cable(endpoint);
        Spaces phone = open(
                "phone",
                new MemoryStore(),
                Spaces.builder("phone").server(failing(ClientNetwork.class, cable, "phone"), () -> "ann"));
        Space cart = phone.space(CART);
        done(cart.sync().synced());
        cable.cut();
        until("the device is offline", () -> cart.sync().status().state() == SyncStatus.State.OFFLINE);
        CompletableFuture<Void> sent =
                cart.sync().confirm(() -> cart.<String>set("items").add("milk"));
        done(add(server("other"), "tea"));

        failTwice(place);
        cable.mend();
        until("the device has delivered and received", () -> {
            cable.fire(delay -> delay.toSeconds() < 15); // all but the beats
            endpoint.tick();
            return sent.isDone() && has(phone, "tea") && failuresLeft.get() < 2;
        });

        done(sent);
        assertTrue(has(server("restarted"), "milk"));
        assertRepaired(shop, phone);
    }

    @Test
    void aSpaceWhoseReceptionWasInterruptedIsLoadedAgain_soItHasNothingThatTheLogLacks() {
        Spaces shop = server("shop");
        done(add(shop, "milk"));
        List<byte[]> upload;
        try (Replica device = Replica.builder("device").open()) {
            device.<String>set("items").add("tea");
            upload = device.deltasSince(VersionVector.empty());
        }

        Throwable thrown = assertThrows(
                Throwable.class,
                () -> shop.engine.spaces.use(
                        CART,
                        loaded -> loaded.addMessages(log -> {
                            upload.forEach(loaded.replica()::receive);
                            throw error;
                        })));

        assertTrue(thrown == error || thrown instanceof IllegalStateException, thrown::toString);
        assertEquals(List.of(true, false), List.of(has(shop, "milk"), has(shop, "tea")));
        done(add(shop, "rice"));
        assertTrue(has(server("other"), "rice"));
        assertEquals(Optional.empty(), shop.threadFailure());
    }

    @Test
    void aChangeWithoutThreadsIsStoredWhenTheyReturn() {
        Spaces other = server("other");
        done(add(other, "tea"));
        Spaces starved;
        CompletableFuture<Void> stored;
        try (var unused = ThreadStarts.refuse(name -> name.startsWith("crdt4j-spaces-starved-"))) {
            starved = server("starved");
            assertTrue(has(starved, "tea"));
            done(add(other, "rice"));
            stored = add(starved, "milk");
        }

        done(stored);
        until("the change of the other server has arrived", () -> has(starved, "rice"));
        assertEquals(Optional.empty(), starved.threadFailure());
        starved.space(CART).<String>set("items").add("salt");
        starved.close();
        assertTrue(has(server("restarted"), "salt"));
    }

    @Test
    void aFailedThreadOfTheStoreIsReportedByTheSpaces() {
        Optional<String> failure = Optional.of("listening failed");
        Store store = (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(),
                new Class<?>[] {Store.class},
                (proxy, call, values) ->
                        call.getName().equals("threadFailure") ? failure : call.invoke(database, values));
        assertEquals(failure, open("shop", store, Spaces.builder("shop")).threadFailure());
    }

    @Test
    void anErrorOfAnotherKindIsReported_andTheSpacesGoOn() {
        Spaces shop = server("shop");
        error = new NoClassDefFoundError("java/sql/SQLException");
        failTwice("shop append");

        done(add(shop, "milk"));

        assertEquals(Optional.of("background work failed with " + error), shop.threadFailure());
        assertTrue(has(server("other"), "milk"));
    }
}
