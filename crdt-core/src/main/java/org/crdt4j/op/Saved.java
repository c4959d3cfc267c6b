// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.crdt4j.causality.CausalStability;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/**
 * The data of a {@link CausalDelivery} that has to be stored across a restart, together with the state of the object at the same moment.
 *
 * @param <O> the operations
 * @param replica the ID of the replica
 * @param delivered the version of the delivered operations
 * @param dependencies the dependencies of this replica's next operation; an entry of the replica itself is a number that it has used and
 *     whose operation it lacks
 * @param time the latest time that was created or accepted
 * @param pending the operations that were accepted and not delivered, by dot
 * @param stability the tracker of causal stability, empty if stability is not tracked
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
public record Saved<O>(
        ReplicaId replica,
        VersionVector delivered,
        VersionVector dependencies,
        HybridTimestamp time,
        List<Pending<O>> pending,
        Optional<CausalStability.Snapshot> stability)
        implements Serializable {

    private static final WireFormat<Map<ReplicaId, VersionVector>> MEMBERS =
            Formats.byReplica("versions", WireFormat.versionVector());
    private static final WireFormat<Map<ReplicaId, Long>> RETIRED = Formats.byReplica("retirements", Formats.COUNT);

    /** Copies the list. */
    public Saved {
        Objects.requireNonNull(replica, "replica");
        pending = List.copyOf(pending);
    }

    /**
     * Returns the initial data of a new replica.
     *
     * @param <O> the operations
     * @param replica its replica ID
     * @return data without delivered or pending operations
     */
    public static <O> Saved<O> of(ReplicaId replica) {
        return new Saved<>(
                replica,
                VersionVector.empty(),
                VersionVector.empty(),
                HybridTimestamp.ZERO,
                List.of(),
                Optional.empty());
    }

    /**
     * Returns the format of this data.
     *
     * @param <O> the operations
     * @param operation how an operation is written
     */
    public static <O> WireFormat<Saved<O>> format(WireFormat<O> operation) {
        WireFormat<Tagged<O>> tagged = Tagged.format(operation);
        WireFormat<VersionVector> vector = WireFormat.versionVector();
        return new WireFormat<>() {
            @Override
            public void write(Saved<O> saved, WireOutput out) {
                out.writeReplica(saved.replica);
                vector.write(saved.delivered, out);
                vector.write(saved.dependencies, out);
                out.writeTimestamp(saved.time);
                out.writeSize(saved.pending.size());
                for (Pending<O> each : saved.pending) {
                    tagged.write(each.operation, out);
                    out.writeCount(each.encodedBytes);
                }
                writeStability(saved.stability, out);
            }

            @Override
            public Saved<O> read(WireInput in) {
                ReplicaId replica = in.readReplica();
                VersionVector delivered = vector.read(in);
                VersionVector dependencies = vector.read(in);
                HybridTimestamp time = in.readTimestamp();
                List<Pending<O>> pending = new ArrayList<>();
                for (int left = in.readSize(); left > 0; left--) {
                    pending.add(new Pending<>(tagged.read(in), readBytes(in)));
                }
                return new Saved<>(replica, delivered, dependencies, time, pending, readStability(in));
            }
        };
    }

    private static int readBytes(WireInput in) {
        long bytes = in.readCount();
        if (bytes > Integer.MAX_VALUE) {
            throw WireInput.corrupt("an operation of " + bytes + " bytes");
        }
        return (int) bytes;
    }

    private static void writeStability(Optional<CausalStability.Snapshot> tracked, WireOutput out) {
        out.writeCount(tracked.isPresent() ? 1 : 0);
        tracked.ifPresent(stability -> {
            WireFormat.versionVector().write(stability.stable(), out);
            MEMBERS.write(stability.members(), out);
            RETIRED.write(stability.retired(), out);
        });
    }

    private static Optional<CausalStability.Snapshot> readStability(WireInput in) {
        if (!in.readFlag()) {
            return Optional.empty();
        }
        VersionVector stable = WireFormat.versionVector().read(in);
        Map<ReplicaId, VersionVector> members = MEMBERS.read(in);
        Map<ReplicaId, Long> retired = RETIRED.read(in);
        return Optional.of(new CausalStability.Snapshot(stable, members, retired));
    }

    /**
     * An operation that was accepted and not delivered.
     *
     * @param <O> the operations
     * @param operation the operation
     * @param encodedBytes the number of bytes that it counts while it waits
     */
    public record Pending<O>(Tagged<O> operation, int encodedBytes) {

        /** Refuses null and a negative size. */
        public Pending {
            Objects.requireNonNull(operation, "operation");
            if (encodedBytes < 0) {
                throw new IllegalArgumentException("encodedBytes must not be negative: " + encodedBytes);
            }
        }
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
