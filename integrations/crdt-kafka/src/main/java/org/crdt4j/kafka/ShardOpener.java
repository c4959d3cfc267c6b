// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.Replica;

/** Opens shards: reads what there is, and goes on under the identity of this instance. Thread-safe. */
final class ShardOpener {

    private static final byte[] NOTHING = {};

    private final Clients clients;
    private final Layout layout;
    private final Producer<byte[], byte[]> producer;
    private final IntFunction<Replica> replicas;
    private volatile ReplicaId instance;
    private final Runnable wakeWriter;
    private final Executor receipts;

    ShardOpener(
            Clients clients,
            Layout layout,
            Producer<byte[], byte[]> producer,
            IntFunction<Replica> replicas,
            ReplicaId instance,
            Runnable wakeWriter,
            Executor receipts) {
        this.receipts = receipts;
        this.clients = clients;
        this.layout = layout;
        this.producer = producer;
        this.replicas = replicas;
        this.instance = instance;
        this.wakeWriter = wakeWriter;
    }

    /** The identity under which this process acts. */
    ReplicaId instance() {
        return instance;
    }

    /** Notes that another process acts under an identity: this one takes another, and leaves that one alone from then on. */
    synchronized void leave(ReplicaId identity) {
        if (identity.equals(instance)) {
            instance = ReplicaId.random();
        }
    }

    /** Opens a shard. The consumer gets it before each step of reading, and can hold up or end the reading. */
    Shard open(int partition, Consumer<Shard> growing) {
        Replica replica = replicas.apply(partition);
        boolean opened = false;
        try {
            Shard shard = new Shard(partition, replica, wakeWriter);
            open(shard, () -> growing.accept(shard));
            opened = true;
            return shard;
        } catch (KafkaException failure) {
            throw new KafkaObjectsException(
                    Reason.UNREACHABLE,
                    "partition " + partition + " of " + layout.changes() + " cannot be opened now. Check that the"
                            + " brokers run and that this process may use the topics (" + failure.getMessage() + ")",
                    failure);
        } finally {
            if (!opened) {
                replica.close();
            }
        }
    }

    /* returns the version of the states if the log has lost its end since they were written */
    private Optional<VersionVector> read(LogReader reader, Shard shard, Birth birth) {
        while (true) {
            Marker marker = reader.load(shard.intake);
            shard.footprint.settle();
            shard.intake.begin(marker);
            try {
                boolean hasLostEnd = reader.readChanges(shard.intake, birth.offset() + 1);
                return hasLostEnd ? Optional.of(marker.version()) : Optional.empty();
            } catch (OffsetOutOfRangeException deleted) { // newer states reflect these changes
            }
        }
    }

    private void open(Shard shard, Runnable growing) {
        Replica replica = shard.replica;
        Intake intake = shard.intake;
        Birth birth = bear(shard.partition, instance);
        Optional<VersionVector> lostSince = clients.reading(
                consumer -> read(new LogReader(consumer, layout, shard.partition, growing), shard, birth));
        growing.run();
        /* All that was made under the identity has been read: what its earlier lives write after the birth is void. If something of it could not be
         * taken, may have been lost with the end of the log, or another process was faster, a new identity is as good. */
        Birth valid = birth;
        if (lostSince.isPresent()
                || !intake.isComplete()
                || !intake.isNewest(birth)
                || !replica.succession().resume(birth.identity(), birth.life())) {
            valid = bear(shard.partition, replica.id());
        }
        intake.actAs(valid);
        Outlet outlet =
                new Outlet(shard.partition, layout.changes(), producer, replica, valid.life(), wakeWriter, receipts);
        shard.begin(outlet);
        lostSince.ifPresent(outlet::repair);
    }

    /* returns when the birth is in the log */
    private Birth bear(int partition, ReplicaId identity) {
        int life = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);
        var record = new ProducerRecord<>(layout.changes(), partition, ChangeKey.ofBirth(identity, life), NOTHING);
        return new Birth(clients.write(producer, record), identity, life);
    }
}
