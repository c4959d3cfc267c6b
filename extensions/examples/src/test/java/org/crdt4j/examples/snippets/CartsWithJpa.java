// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.OptimisticLockException;
import jakarta.persistence.PersistenceConfiguration;
import jakarta.persistence.Version;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Column;
import org.crdt4j.set.AddWinsSet;

/** Keeps a cart in an entity. It needs {@code org.hibernate.orm:hibernate-core} 7 and {@code com.h2database:h2}. */
public final class CartsWithJpa {

    private CartsWithJpa() {}

    // snippet: embedding-jpa
    @Entity(name = "Cart")
    public static class Cart {
        static final Column<AddWinsSet<String>> ITEMS = Codec.standard().column(AddWinsSet.type(), "eu-database");

        @Id
        String id;

        @Version
        long version;

        @jakarta.persistence.Column(length = 1_000_000) // the default is 255 bytes
        byte[] items;

        public void add(String item) {
            items = ITEMS.update(items, cart -> cart.add(item));
        }

        public Set<String> items() {
            return ITEMS.read(items).value();
        }
    }
    // end

    public static void main(String[] arguments) {
        try (var db = new PersistenceConfiguration("shop")
                .managedClass(Cart.class)
                .property(PersistenceConfiguration.JDBC_URL, "jdbc:h2:mem:shop")
                .property(PersistenceConfiguration.SCHEMAGEN_DATABASE_ACTION, "create")
                .createEntityManagerFactory()) {
            var created = new Cart();
            created.id = "ann";
            db.runInTransaction(entities -> entities.persist(created));

            Consumer<EntityManager> addTea =
                    entities -> entities.find(Cart.class, "ann").add("tea");
            try {
                db.runInTransaction(entities -> {
                    addTea.accept(entities);
                    db.runInTransaction(faster -> faster.find(Cart.class, "ann").add("milk"));
                    entities.flush();
                });
            } catch (OptimisticLockException overtaken) {
                System.out.println("repeating the request");
                db.runInTransaction(addTea);
            }
            Set<String> items = db.callInTransaction(
                    entities -> entities.find(Cart.class, "ann").items());
            System.out.println(new TreeSet<>(items));
        }
    }
}
