// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.op.OpReplica;

/** Keeps an operation-based object in sync with other consumers over a queue. One thread calls all methods. */
final class QueueConsumer<T extends OpCrdt<O, S, ?>, O, S extends Delta<S>> {

    /** This consumer's connection to a topic. After a restart it gets the messages again that it has not acknowledged. */
    interface Topic {
        void subscribe();

        void send(byte[] message);

        List<byte[]> poll();

        void acknowledge();
    }

    /** A table with one row for each consumer, which holds its latest snapshot. */
    interface Snapshots {
        Optional<byte[]> readOwn();

        void storeOwn(byte[] snapshot);

        /** Reads all rows in one query. */
        List<byte[]> readAll();
    }

    private final Topic topic;
    private final Snapshots snapshots;
    private final OpType<T, O, S> type;
    private final OpReplica<T, O> replica;

    QueueConsumer(OpType<T, O, S> type, Topic topic, Snapshots snapshots) {
        this.type = type;
        this.topic = topic;
        this.snapshots = snapshots;
        this.replica =
                snapshots.readOwn().map(saved -> OpReplica.restore(type, saved)).orElseGet(() -> new OpReplica<>(type));
    }

    // snippet: operations-consumer
    void start() {
        topic.subscribe(); // first, so that no operation falls between snapshots and messages
        snapshots.storeOwn(replica.snapshot()); // the compaction of others now waits for this consumer
        repairAndCompact();
    }

    void change(Function<T, O> operation) {
        byte[] message = replica.encode(replica.update(operation));
        snapshots.storeOwn(replica.snapshot()); // save, then send
        topic.send(message);
    }

    void consume() {
        topic.poll().forEach(replica::receiveEncoded);
        snapshots.storeOwn(replica.snapshot()); // save, then acknowledge
        topic.acknowledge();
    }

    void repairAndCompact() { // also call this regularly, such as once a minute
        VersionVector storedByAll = replica.delivered();
        for (byte[] snapshot : snapshots.readAll()) {
            replica.join(snapshot); // brings operations whose messages were lost or never sent
            storedByAll = storedByAll.meet(OpReplica.restore(type, snapshot).delivered());
        }
        replica.object().compact(storedByAll);
    }
    // end

    T object() {
        return replica.object();
    }
}
