// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.message;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.LinkMessage.Farewells;
import org.crdt4j.net.message.LinkMessage.Farewells.Farewell;

/** The bytes of {@link Farewells}. */
final class FarewellFormat {
    private static final int ENTRY = Frame.REPLICA + Long.BYTES + 1;

    private FarewellFormat() {}

    static byte[] write(Farewells farewells) {
        ByteBuffer out = ByteBuffer.allocate(ENTRY * farewells.members().size());
        for (Farewell farewell : farewells.members()) {
            out.putLong(farewell.member().id()).putInt(farewell.member().incarnation());
            out.putLong(farewell.incarnation()).put((byte) (farewell.hasStorage() ? 1 : 0));
        }
        return out.array();
    }

    static Farewells read(ByteBuffer in) throws RefusedException {
        List<Farewell> members = new ArrayList<>();
        while (in.hasRemaining()) {
            ReplicaId member = FrameDecoder.replica(in);
            long incarnation = FrameDecoder.number(in);
            int hasStorage = FrameDecoder.unsigned(in);
            if (incarnation < 0 || hasStorage > 1) {
                throw FrameDecoder.malformed("a number in a farewell is out of range");
            }
            members.add(new Farewell(member, incarnation, hasStorage == 1));
        }
        return new Farewells(members);
    }
}
