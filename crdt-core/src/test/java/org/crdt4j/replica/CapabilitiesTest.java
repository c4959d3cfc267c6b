// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.replica.message.Capability;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.Profile;
import org.junit.jupiter.api.Test;

/** How replicas learn what their peers understand, and what that costs. */
final class CapabilitiesTest {
    private static final Codec WITH_ITEM =
            Codec.builder().register(Item.class, 100).build();
    private static final long LATER_TAG = 77;

    record Item(String name, String colour) {}

    private static Replica open(int id, Codec codec) {
        return Replica.builder("replica " + id)
                .id(ReplicaId.of(id))
                .codec(codec)
                .open();
    }

    private static List<Class<?>> kinds(List<byte[]> messages) {
        return messages.stream()
                .<Class<?>>map(bytes -> Talk.decode(bytes).getClass())
                .toList();
    }

    private static byte[] pullOf(Replica puller, Replica from) {
        return Talk.replies(puller, from.digest()).stream()
                .filter(reply -> Talk.decode(reply) instanceof Message.Pull)
                .findFirst()
                .orElseThrow();
    }

    /* A later version has the capability 1000, and only the given one of today's. */
    private static byte[] announcementOfALaterVersion(int code) {
        WireFormat<Integer> format = new WireFormat<>() {
            @Override
            public void write(Integer known, WireOutput out) {
                out.writeCount(25);
                out.writeReplica(ReplicaId.of(9));
                out.writeCount(0);
                out.writeCount(LATER_TAG);
                out.writeSize(2);
                out.writeCount(1000);
                out.writeBytes(new byte[] {1, 2, 3});
                out.writeCount(known);
                out.writeBytes(new byte[0]);
                out.writeCount(1);
                out.writeCount(0);
            }

            @Override
            public Integer read(WireInput in) {
                throw new UnsupportedOperationException("written only");
            }
        };
        return Codec.standard().encode(format, code);
    }

    @Test
    void unknownCapability_isIgnored() {
        byte[] announcement = announcementOfALaterVersion(2);
        assertEquals(
                Set.of(Capability.GAPS),
                ((Message.Capabilities) Talk.decode(announcement)).profile().capabilities());
        assertEquals(List.of(Message.Capabilities.class), kinds(Talk.replies(open(1, WITH_ITEM), announcement)));
    }

    @Test
    void replicasOfOneProgramWithoutClasses_announceNothing() {
        Replica eu = open(1, Codec.standard());
        Replica us = open(2, Codec.standard());
        eu.counter("sold").increment();
        List<byte[]> requests = Talk.replies(us, eu.digest());
        assertEquals(List.of(Message.Pull.class), kinds(requests));
        assertFalse(kinds(Talk.replies(eu, requests.get(0))).contains(Message.Capabilities.class));
    }

    @Test
    void digest_isAsShortAsWithoutClasses_onceThePeersAreKnown() {
        Replica eu = open(1, WITH_ITEM);
        Replica us = open(2, WITH_ITEM);
        Talk.among(eu, us);
        assertArrayEquals(open(3, Codec.standard()).digest(), eu.digest());
        assertEquals(List.of(), Talk.replies(eu, us.digest()));
    }

    @Test
    void digest_isAsShortAsWithoutClasses_ifNoPeerEverReplies() {
        Replica alone = open(1, WITH_ITEM);
        for (int round = 0; round < 16; round++) {
            alone.digest();
        }
        assertArrayEquals(open(2, Codec.standard()).digest(), alone.digest());
    }

    @Test
    void firstAnswerToAnotherProgram_needsNoFurtherRoundTrip_andLaterOnesAreBare() {
        Replica eu = open(1, Codec.standard());
        Replica us = open(2, WITH_ITEM);
        eu.counter("sold").increment();
        List<byte[]> answer = Talk.replies(eu, pullOf(us, eu));
        assertEquals(Set.of(Message.Capabilities.class), Set.copyOf(kinds(answer)));
        List<byte[]> replies = new ArrayList<>();
        answer.forEach(message -> replies.addAll(Talk.replies(us, message)));
        assertEquals(1, us.counter("sold").value());

        replies.forEach(eu::receive);
        eu.counter("sold").increment();
        assertFalse(kinds(Talk.replies(eu, pullOf(us, eu))).contains(Message.Capabilities.class));
    }

    @Test
    void enclosedMessages_areStoredWithoutTheAnnouncement() {
        Replica eu = open(1, Codec.standard());
        eu.counter("sold").increment();
        Storage storage = new InMemoryStorage();
        try (Replica us =
                Replica.builder("us").codec(WITH_ITEM).storage(storage).open()) {
            Talk.replies(eu, pullOf(us, eu)).forEach(us::receive);
        }
        try (Replica us =
                Replica.builder("us").codec(WITH_ITEM).storage(storage).open()) {
            assertEquals(1, us.counter("sold").value());
        }
    }

    @Test
    void announcementInsideAnAnnouncement_isCorrupt() {
        Replica eu = open(1, WITH_ITEM);
        byte[] nested = Talk.encode(new Message.Capabilities(
                ReplicaId.of(2), 0, Profile.of(WITH_ITEM), false, eu.parts().capabilities()));
        assertThrows(CorruptDataException.class, () -> eu.receive(nested));
    }
}
