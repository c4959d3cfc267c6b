// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.write;

import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.internal.ValueRole;

/** Finds the values and keys in an operation of any type, by letting its format write them. */
final class OperationValues implements WireOutput {

    private final Admission admission;
    private boolean hasChangeable;

    private OperationValues(Admission admission) {
        this.admission = admission;
    }

    /** Checks each changeable value of an operation. If there is one, returns the operation as peers decode it. */
    static <O> O keep(O operation, WireFormat<O> format, Admission admission) {

        OperationValues values = new OperationValues(admission);
        format.write(operation, values);
        return values.hasChangeable
                ? admission.codec().decode(format, admission.codec().encode(format, operation))
                : operation;
    }

    private void check(Object value, ValueRole role) {
        hasChangeable |= !role.needsNoCopy(value);
        var _ = admission.keepIfChangeable(value, role);
    }

    @Override
    public void writeValue(Object value) {
        check(value, ValueRole.VALUE);
    }

    @Override
    public void writeKey(Object key) {
        check(key, ValueRole.KEY);
    }

    @Override
    public byte[] keyBytes(Object key) {
        return admission.codec().encode(Admission.KEY, key);
    }

    @Override
    public void writeCount(long number) {}

    @Override
    public void writeSize(int size) {}

    @Override
    public void writeSigned(long number) {}

    @Override
    public void writeReplica(ReplicaId replica) {}

    @Override
    public void writeDot(ReplicaId origin, long counter) {}

    @Override
    public void writeTimestamp(HybridTimestamp time) {}

    @Override
    public void writeMark() {}

    @Override
    public void writeBytes(byte[] content) {}
}
