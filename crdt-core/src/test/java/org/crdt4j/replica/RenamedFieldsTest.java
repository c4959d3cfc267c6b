// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.IncompatibleTypeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order of the fields of a plain class follows from names. A renaming never lets stored values change places unnoticed. */
class RenamedFieldsTest {

    static class Base {
        int stock;
    }

    static final class Item extends Base {
        int price;
    }

    static class Stocked {
        int stock;
    }

    /** The superclass was renamed, and now comes last. */
    static final class Product extends Stocked {
        int price;
    }

    /** The field was renamed and moved, and now comes last. */
    static final class Flat {
        int price;
        int quantity;
    }

    /** The superclass still comes first. */
    static final class Ware extends Stocked {
        int price;
    }

    private final InMemoryStorage storage = new InMemoryStorage();

    private Replica open(Codec.Builder codec) {
        return Replica.builder("shop").codec(codec.build()).storage(storage).open();
    }

    private void store() {
        open(Codec.builder()).close(); // the class is registered later than the storage begins
        try (Replica replica = open(Codec.builder().register(Item.class, 100))) {
            Item item = new Item();
            item.stock = 3;
            item.price = 100;
            replica.register("item").assign(item);
        }
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // Each test knows the class that it has registered.
    private static <T> T item(Replica replica) {
        try (replica) {
            assertEquals(Set.of("item"), replica.names());
            return replica.<T>register("item").value().orElseThrow();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Product.class, Flat.class})
    void renamingThatMovesAField_isRefusedWithTheRemedy(Class<?> renamed) {
        store();
        IncompatibleTypeException refusal = assertThrows(
                IncompatibleTypeException.class, () -> open(Codec.builder().register(renamed, 100)));
        assertTrue(
                refusal.getMessage().contains("ClassHistory.start(\"Base.stock\", \"Item.price\")"),
                refusal::getMessage);
        ClassHistory history = ClassHistory.start("Base.stock", "Item.price")
                .renamed("Base.stock", "Stocked.stock")
                .renamed("Item.price", "Product.price");
        Product product = item(open(Codec.builder().register(Product.class, 100, history)));
        assertEquals("3 100", product.stock + " " + product.price);
    }

    @Test
    void order_survivesASnapshotOfAVersionWithoutTheClass() {
        store();
        try (Replica replica = open(Codec.builder())) {
            replica.checkpoint();
        }
        assertThrows(IncompatibleTypeException.class, () -> open(Codec.builder().register(Product.class, 100)));
    }

    @Test
    void renamingThatMovesNoField_isAccepted() {
        store();
        Ware ware = item(open(Codec.builder().register(Ware.class, 100)));
        assertEquals("3 100", ware.stock + " " + ware.price);
    }
}
