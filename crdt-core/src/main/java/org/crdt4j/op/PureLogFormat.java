// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.util.Map;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;

/**
 * The format of a {@link PureLog}: the delivered version, the stable version, the pasts by replica, the operations by dot. For a part of a
 * state, the delivered operations are written as a context after an empty vector.
 */
final class PureLogFormat<O> implements WireFormat<PureLog<O>> {

    private final WireFormat<VersionVector> vector = WireFormat.versionVector();
    private final WireFormat<CausalContext> context = WireFormat.context();
    private final WireFormat<Map<ReplicaId, VersionVector>> pasts = Formats.byReplica("pasts", vector);
    private final WireFormat<DotFun<O>> operations;

    PureLogFormat(WireFormat<O> operation) {
        operations = WireFormat.dotFun(operation);
    }

    @Override
    public void write(PureLog<O> log, WireOutput out) {
        if (log.gap() == null) {
            vector.write(log.delivered(), out);
        } else {
            vector.write(VersionVector.empty(), out);
            context.write(log.delivered, out);
        }
        vector.write(log.stable, out);
        pasts.write(log.pasts, out);
        operations.write(log.kept, out);
    }

    @Override
    public PureLog<O> read(WireInput in) {
        VersionVector contiguous = vector.read(in);
        CausalContext delivered = contiguous.isEmpty() ? context.read(in) : CausalContext.of(contiguous);
        VersionVector stable = delivered.isEmpty() ? VersionVector.empty() : vector.read(in);
        Map<ReplicaId, VersionVector> byOrigin = pasts.read(in);
        PureLog<O> log = new PureLog<>(operations.read(in), delivered, stable, byOrigin);
        String flaw = log.flaw();
        if (flaw == null && !contiguous.isEmpty()) {
            flaw = log.gap();
        }
        if (flaw != null) {
            throw WireInput.corrupt("a log of operations: " + flaw);
        }
        return log;
    }
}
