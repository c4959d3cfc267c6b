// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireFormat;
import org.junit.jupiter.api.Test;

/** A held-back operation gets a new identity, which may sort before or after those of the other writes that it replaces. */
final class RenamedDotsTest {

    @Test
    void valuesStayWithTheirDotsWhenNewNamesChangeTheOrder() {
        Dot own = new Dot(ReplicaId.of(1), 1);
        Dot other = new Dot(ReplicaId.of(2), 1);
        Dot renamed = new Dot(ReplicaId.of(3), 1);
        WireFormat<DotFun<String>> format = WireFormat.dotFun(WireFormat.value());
        byte[] bytes = Codec.standard().encode(format, DotFun.of(List.of(own, other), List.of("own", "other")));

        assertEquals(
                DotFun.of(List.of(other, renamed), List.of("other", "own")),
                Codec.standard()
                        .decode(
                                EventWatch.renaming(format, origin -> {}, dot -> dot.equals(own) ? renamed : dot),
                                bytes));
    }
}
