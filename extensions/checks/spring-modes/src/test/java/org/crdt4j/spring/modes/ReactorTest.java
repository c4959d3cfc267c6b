// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.modes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Storage;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The manual's methods for WebFlux keep the disk and the database off the threads that must not block. */
@Tag("long")
final class ReactorTest {

    private final List<String> blockingCalls = new CopyOnWriteArrayList<>();
    private final Replica replica = Replica.builder("reactive")
            .storage(watched(Storage.class, new InMemoryStorage()))
            .open();
    private final Spaces spaces = Spaces.builder("reactive")
            .store(watched(Store.class, new MemoryStore()))
            .open();

    // snippet: spring-webflux
    Mono<Void> countVisit() {
        return Mono.<Void>fromRunnable(() -> replica.counter("visits").increment())
                .subscribeOn(Schedulers.boundedElastic());
    }

    Mono<Void> addToCart(String user, String item) {
        return Mono.defer(() -> {
                    Space space = spaces.space("user/" + user);
                    return Mono.fromFuture(space.confirm(() -> space.set("cart").add(item)));
                })
                .subscribeOn(Schedulers.boundedElastic());
    }
    // end

    private <T> T watched(Class<T> type, T target) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (Schedulers.isInNonBlockingThread()) {
                        blockingCalls.add(type.getSimpleName());
                    }
                    return method.invoke(target, arguments);
                }));
    }

    private static void onEventLoop(Supplier<Mono<?>> request) {
        Mono.defer(request).subscribeOn(Schedulers.parallel()).block(Duration.ofMinutes(2));
    }

    @AfterEach
    void close() {
        spaces.close();
        replica.close();
    }

    @Test
    void methodsOfTheManual_doNotBlock() {
        for (String user : List.of("ann", "bob")) {
            onEventLoop(this::countVisit);
            onEventLoop(() -> addToCart(user, "milk"));
            assertEquals(
                    Set.of("milk"), spaces.space("user/" + user).set("cart").snapshot());
        }
        assertEquals(2, replica.counter("visits").value());
        assertEquals(List.of(), blockingCalls);
    }

    @Test
    void plainCalls_block() {
        onEventLoop(() -> Mono.fromRunnable(() -> replica.counter("visits").increment()));
        onEventLoop(() ->
                Mono.fromCallable(() -> spaces.space("user/ann").set("cart").size()));
        assertEquals(Set.of("Storage", "Store"), Set.copyOf(blockingCalls));
    }
}
