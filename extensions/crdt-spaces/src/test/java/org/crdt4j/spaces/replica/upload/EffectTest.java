// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Causal;
import org.crdt4j.flag.EnableWinsFlag;
import org.crdt4j.replica.message.Message;
import org.crdt4j.spaces.replica.initial.InitialIds;
import org.junit.jupiter.api.Test;

final class EffectTest {
    private static final Codec CODEC = Codec.builder().build();
    private static final ReplicaId USER = ReplicaId.of(1);
    private static final ReplicaId CONTENT = InitialIds.of(InitialIds.Kind.CONTENT, "flag", "type", new byte[0]);
    private static final Dot REMOVED = new Dot(ReplicaId.of(2), 1);

    private static Effect removal(ReplicaId origin, CausalContext removed) {
        var type = EnableWinsFlag.type();
        byte[] delta = CODEC.encode(type.format(), new Causal<>(type.bottomStore(), removed));
        Message.Push push = new Message.Push(origin, 1, 1, 0, Message.Row.ofDelta("flag", type, delta));
        return Effect.of(push, row -> ObjectDelta.decode(row, type, CODEC));
    }

    /* Other devices may have the event of the initial content already, and would skip its push. */
    @Test
    void aRemovalStaysInThePushOfItsUserAlsoIfInitialContentFollows() {
        Effect both = removal(USER, CausalContext.of(REMOVED)).join(removal(CONTENT, CausalContext.empty()));

        List<ReplicaId> removers = both.merged(CODEC, key -> null, Set.of()).stream()
                .filter(push -> CODEC.decode(
                                EnableWinsFlag.type().format(),
                                push.parts().get(0).row().content())
                        .context()
                        .covers(REMOVED))
                .map(Message.AnyPush::origin)
                .toList();
        assertEquals(List.of(USER), removers);
    }
}
