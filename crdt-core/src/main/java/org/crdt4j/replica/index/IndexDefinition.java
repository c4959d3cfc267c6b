// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.index;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.document.TableIds;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.jspecify.annotations.Nullable;

/** What an index is, apart from any replica. The replicas keep what they have built for it while this object is reachable. Thread-safe. */
public abstract sealed class IndexDefinition<I, K, R> permits KeyIndex, Listing {

    static final Logger LOGGER = Logger.named("org.crdt4j.replica");

    public final String table;
    public final String prefix;
    public final TableIds<I> ids;
    public final Class<R> type;

    private final AtomicLong failures = new AtomicLong();
    private final AtomicLong changedOrders = new AtomicLong();

    /**
     * Where a record belongs in an index.
     *
     * @param keys may have nulls and repetitions, which are ignored
     * @param record what the order compares; null if the index has none
     */
    record Placement<K, R>(
            Collection<? extends @Nullable K> keys,
            @Nullable R record) {}

    IndexDefinition(String table, TableIds<I> ids, Class<R> type) {
        this.table = table;
        this.ids = ids;
        this.type = type;
        prefix = table + "/";
    }

    /**
     * Returns the place of a document. This runs code of the application, and throws what that throws.
     *
     * @param readers null unless the document replaces an earlier version
     */
    abstract Placement<K, R> place(String name, RecordVersion version, @Nullable RecentReaders readers);

    /** Returns the order of the records of a key; null for that of their IDs. */
    abstract @Nullable Comparator<? super R> order();

    /** Returns the ID in the name of a document with the prefix. Other documents may share the prefix, such as {@code task/17/notes}. */
    public final Optional<I> idOf(String document) {
        String text = document.substring(prefix.length());
        return text.isEmpty() || text.indexOf('/') >= 0 ? Optional.empty() : ids.idOf(text);
    }

    final void noteChangedOrder() {
        if (Long.bitCount(changedOrders.incrementAndGet()) == 1) {
            LOGGER.log(
                    Level.WARNING,
                    "an index of ''{0}'' is built again, since its order has changed: let its comparator depend on the"
                            + " two records only, and not on the time",
                    table);
        }
    }

    final void noteFailure(String document, Exception failure) {
        long count = failures.incrementAndGet();
        if (Long.bitCount(count) == 1) {
            LOGGER.log(
                    Level.WARNING,
                    "an index leaves out '" + document + "', because reading it or a function of the index has thrown ("
                            + count + " times so far): unreadable() of the index lists such records",
                    failure);
        }
    }
}
