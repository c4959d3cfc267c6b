// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.crdt4j.document.Document;
import org.crdt4j.document.DocumentInternals;
import org.crdt4j.document.Policy;
import org.crdt4j.document.TableIds;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.jspecify.annotations.Nullable;

/** What an index is, apart from any replica. The replicas keep what they have built for it while this object is reachable. Thread-safe. */
final class IndexDefinition<I, K, R> {

    static final Logger LOGGER = Logger.named("org.crdt4j.replica");

    final String table;
    final String prefix;
    final TableIds<I> ids;
    final Class<R> type;
    final Function<RecordVersion, Collection<? extends K>> keys;
    final @Nullable Comparator<? super R> order;

    /* the class of the application's function, which stands for its place in the code; null for a listing */
    final @Nullable Class<?> origin;

    private final AtomicLong failures = new AtomicLong();
    private final AtomicLong changedOrders = new AtomicLong();

    IndexDefinition(
            String table,
            TableIds<I> ids,
            Class<R> type,
            Function<RecordVersion, Collection<? extends K>> keys,
            @Nullable Comparator<? super R> order,
            @Nullable Class<?> origin) {
        this.table = table;
        prefix = table + "/";
        this.ids = ids;
        this.type = type;
        this.keys = keys;
        this.order = order;
        this.origin = origin;
    }

    /** Returns the index that has all records under true, and what is left of deleted ones under false. It builds hardly any record. */
    static <I, R> IndexDefinition<I, Boolean, R> listing(String table, TableIds<I> ids, Class<R> type) {
        Policy<?> policy = Policy.ofAny(type);
        return new IndexDefinition<>(table, ids, type, version -> presenceOf(version, policy), null, null);
    }

    /* Only its class shows whether the edits beside a deletion have left a whole record. An unreadable one is listed, so that its read says why. */
    private static List<Boolean> presenceOf(RecordVersion version, Policy<?> policy) {
        try {
            Document document = version.document.get();
            if (DocumentInternals.showsDeletion(document)) {
                return List.of(ReplicatedDocument.holds(document, policy));
            }
            return DocumentInternals.exists(document) ? List.of(true) : List.of();
        } catch (RuntimeException _) {
            return List.of(true);
        }
    }

    /* Other documents may share the prefix, such as task/17/notes. */
    Optional<I> idOf(String document) {
        String text = document.substring(prefix.length());
        return text.isEmpty() || text.indexOf('/') >= 0 ? Optional.empty() : ids.idOf(text);
    }

    /* All handles of a table share its listing. Two indexes never share anything, since their functions may read other data. */
    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof IndexDefinition<?, ?, ?> listing
                        && origin == null
                        && listing.origin == null
                        && table.equals(listing.table)
                        && type == listing.type
                        && ids.type() == listing.ids.type());
    }

    @Override
    public int hashCode() {
        return origin == null ? table.hashCode() : System.identityHashCode(this);
    }

    void noteChangedOrder() {
        if (Long.bitCount(changedOrders.incrementAndGet()) == 1) {
            LOGGER.log(
                    Level.WARNING,
                    "an index of ''{0}'' is built again, since its order has changed: let its comparator depend on the"
                            + " two records only, and not on the time",
                    table);
        }
    }

    void noteFailure(String document, Exception failure) {
        long count = failures.incrementAndGet();
        if (Long.bitCount(count) == 1) {
            LOGGER.log(
                    Level.WARNING,
                    "an index leaves out '" + document + "', and lists it in unreadable() (" + count + " times so far)",
                    failure);
        }
    }
}
