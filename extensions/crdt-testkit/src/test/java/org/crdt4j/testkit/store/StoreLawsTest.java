// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit.store;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.testkit.LawViolation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("thresholds")
final class StoreLawsTest {

    @Test
    void memoryStore_keepsTheLaws() {
        assertDoesNotThrow(() -> StoreLaws.of(MemoryStore::new).check());
    }

    @Test
    void snapshotThatDeletesUpToTheHead_isFound() {
        assertBroken("SnapshotsReplaceOnlyWhatTheyHave", "snapshot", (store, arguments) -> {
            String space = (String) arguments[0];
            return store.snapshot(space, store.read(space, 0).head(), (byte[]) arguments[2]);
        });
    }

    @Test
    void listingInTheOrderOfJava_isFound() {
        assertBroken(
                "NamesAreText",
                "list",
                (store, arguments) ->
                        store.list((String) arguments[0], (String) arguments[1], (int) arguments[2]).stream()
                                .sorted()
                                .toList());
    }

    @Test
    void feedWithoutDeletions_isFound() {
        assertBroken(
                "TheFeedHasChangesAndDeletions",
                "feed",
                (store, arguments) -> store.feed((long) arguments[0], (int) arguments[1]).stream()
                        .filter(each -> each.head().position() > 0)
                        .toList());
    }

    private interface Replacement {
        Object call(Store store, Object[] arguments);
    }

    private static void assertBroken(String law, String method, Replacement replacement) {
        StoreLaws laws = StoreLaws.of(() -> {
            Store store = new MemoryStore();
            InvocationHandler handler = (proxy, called, arguments) -> {
                try {
                    return called.getName().equals(method)
                            ? replacement.call(store, arguments)
                            : called.invoke(store, arguments);
                } catch (InvocationTargetException failure) {
                    throw failure.getCause();
                }
            };
            return (Store) Proxy.newProxyInstance(Store.class.getClassLoader(), new Class<?>[] {Store.class}, handler);
        });
        assertEquals(law, assertThrows(LawViolation.class, laws::check).law());
    }
}
