// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.op.OpReplica;

/**
 * Keeps an operation-based object in sync with other consumers over a queue. One thread calls all methods.
 *
 * <p>It survives crashes and lost messages, and can join late. A change writes only its operation, but {@link #repairAndSave} reads all
 * snapshots and writes one. The interval of that call is also how long a lost message can delay later operations.
 *
 * <ul>
 *   <li>Give each consumer a name of its own in the table. Two running consumers with one name can delete each other's operations.
 *   <li>Delete the rows of a consumer that has ended, but only after another one has run {@code repairAndSave}. Rows that stay are read in
 *       each repair, and keep {@link #dropTombstones} from dropping anything later.
 *   <li>If the table, the topic or an observer throws in {@link #change}, the operation is in effect already, so do not repeat it. The next
 *       {@code change} or {@code repairAndSave} saves it, and a crash before that can lose it.
 *   <li>If you remove much from a map, a text or a tree, call {@code dropTombstones} before {@code repairAndSave}. It can change values
 *       unless {@code readAll} reads the latest rows of all consumers in one query. Do not call it if you pass times of your own to a
 *       last-writer-wins map, which would then refuse older writes.
 *   <li>Each start takes a new replica ID, which stays in every snapshot. If a snapshot has reached the limit {@code maxItems}, give the
 *       {@code OpReplica} of every consumer a codec with a higher one.
 * </ul>
 */
final class QueueConsumer<T extends OpCrdt<O, S, ?>, O, S extends Delta<S>> {

    /** This consumer's connection to the topic of one object. It may lose, repeat and reorder messages. */
    interface Topic {
        void subscribe();

        void send(byte[] message);

        List<byte[]> poll();
    }

    /** A table that has the latest snapshot of each consumer, and the messages that it has made since. Each call is one transaction. */
    interface Table {
        /** Inserts a snapshot, unless this consumer has one. */
        void register(byte[] snapshot);

        /** Inserts a row for each message. */
        void append(List<byte[]> messages);

        /** Replaces the snapshot of this consumer, and deletes its messages. */
        void replaceOwnRows(byte[] snapshot);

        /** Reads the rows of all consumers in one query. */
        Rows readAll();
    }

    /** The content of the table. The messages are in the order of their insertion, so that none has to wait for another. */
    record Rows(List<byte[]> snapshots, List<byte[]> messages) {}

    private final Topic topic;
    private final Table table;
    private final OpType<T, O, S> type;
    private final OpReplica<T, O> replica;
    private final List<Tagged<O>> unsaved = new ArrayList<>();

    QueueConsumer(OpType<T, O, S> type, Topic topic, Table table) {
        this.type = type;
        this.topic = topic;
        this.table = table;
        this.replica = new OpReplica<>(type);
    }

    void start() {
        topic.subscribe(); // first, so that no operation falls between the table and the topic
        table.register(replica.snapshot()); // unless this consumer has a snapshot already
        repairAndSave();
    }

    void change(Function<T, O> operation) {
        unsaved.addAll(replica.takeUnsent()); // operations whose observer has thrown
        unsaved.add(replica.update(operation));
        List<byte[]> messages = unsaved.stream().map(replica::encode).toList();
        table.append(messages); // save, then send
        unsaved.clear();
        messages.forEach(topic::send);
    }

    void consume() {
        topic.poll().forEach(replica::receiveEncoded); // their authors have saved them
    }

    void repairAndSave() { // also call this regularly, such as once a minute
        receive(table.readAll()); // brings operations whose messages were lost or never sent
        table.replaceOwnRows(replica.snapshot());
    }

    private void receive(Rows rows) {
        rows.snapshots().forEach(replica::join);
        rows.messages().forEach(replica::receiveEncoded);
    }

    void dropTombstones() { // only if no write has a time of its own
        Rows rows = table.readAll();
        receive(rows);
        VersionVector storedByAll = replica.delivered();
        for (byte[] snapshot : rows.snapshots()) {
            storedByAll = storedByAll.meet(OpReplica.restore(type, snapshot).delivered());
        }
        replica.object().compact(storedByAll);
    }

    T object() {
        return replica.object();
    }
}
