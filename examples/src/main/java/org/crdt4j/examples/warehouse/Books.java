// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import java.util.function.Consumer;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Transaction;

/** Where the books of a region are kept. */
public interface Books {

    /** {@return the objects of the whole shop} */
    ReplicaObjects objects();

    /**
     * Returns the objects of one article, which are among those of the shop unless they have a space of their own.
     *
     * @param sku the article
     */
    default ReplicaObjects objectsOf(String sku) {
        return objects();
    }

    /**
     * Changes the books of one article as one event.
     *
     * @param sku the article
     * @param changes changes objects whose names end with the article
     */
    void update(String sku, Consumer<? super Transaction> changes);

    /**
     * Books in one replica.
     *
     * @param replica the replica; it has {@link WarehouseRegion#CODEC}
     */
    static Books in(Replica replica) {
        return new Books() {
            @Override
            public ReplicaObjects objects() {
                return replica;
            }

            @Override
            public void update(String sku, Consumer<? super Transaction> changes) {
                replica.update(changes);
            }
        };
    }
}
