// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.fuzz;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.message.Frame;
import org.crdt4j.net.message.FrameDecoder;
import org.crdt4j.net.message.Identity;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.net.message.RefusedException;
import org.crdt4j.net.message.Rumour;

/**
 * Reads the bytes of a connection, which any host can send. The first byte of an input is the length of the pieces in which the others
 * arrive; after the first message frames may be longer, as after a greeting.
 */
public final class FrameTarget {
    private static final long ALLOCATED_A_BYTE = 100;

    private FrameTarget() {}

    /** Called by the fuzzer. */
    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length > 0) {
            Allocation.bounded(input, ALLOCATED_A_BYTE, () -> read(input));
        }
    }

    private static void read(byte[] input) {
        FrameDecoder decoder = new FrameDecoder(Frame.GREETING_LIMIT);
        int piece = 1 + Byte.toUnsignedInt(input[0]);
        try {
            for (int start = 1; start < input.length; start += piece) {
                decoder.feed(input, start, Math.min(piece, input.length - start));
                for (LinkMessage message = decoder.next(); message != null; message = decoder.next()) {
                    decoder.limit(Frame.LIMIT);
                    checkSaidAgain(message);
                }
            }
        } catch (RefusedException e) {
            // Every refusal has a reason; any other exception is a finding.
            if (e.reason() == null) {
                throw new IllegalStateException("refused without a reason", e);
            }
        }
    }

    /* A message that can be read can be written, and read again with the same result. */
    private static void checkSaidAgain(LinkMessage message) throws RefusedException {
        byte[] frame = Frame.encode(message);
        FrameDecoder decoder = new FrameDecoder(Frame.LIMIT);
        decoder.feed(frame, 0, frame.length);
        LinkMessage again = decoder.next();
        if (again == null || !Arrays.equals(frame, Frame.encode(again))) {
            throw new IllegalStateException(message + " is read back as " + again);
        }
    }

    /** Returns valid inputs to start with. */
    static List<byte[]> seeds() {
        Identity identity = new Identity("crdt4j", ReplicaId.of(7), "seven", 5);
        Rumour rumour = new Rumour(ReplicaId.of(8), "eight", "127.0.0.1:7400", 3, MemberState.ALIVE, null);
        Rumour doubt = rumour.suspectedBy(ReplicaId.of(9));
        List<LinkMessage> messages = List.of(
                new LinkMessage.Hello(Frame.VERSION, identity, 1),
                new LinkMessage.HelloAck(Frame.VERSION, identity, 1),
                new LinkMessage.Ping(1),
                new LinkMessage.PingRequest(1, ReplicaId.of(8)),
                new LinkMessage.Rumours(LinkMessage.Rumours.Purpose.TABLE, 1, List.of(rumour, doubt)),
                new LinkMessage.Have(List.of(1L, 2L)),
                new LinkMessage.Handshake(LinkMessage.Handshake.Step.PROOF, new byte[64]),
                new LinkMessage.Pushes(new byte[20]),
                new LinkMessage.Data(LinkMessage.Data.Kind.PUSH, new byte[20]));
        List<byte[]> seeds = new ArrayList<>();
        for (LinkMessage message : messages) {
            byte[] frame = Frame.encode(message);
            byte[] seed = new byte[1 + 2 * frame.length];
            seed[0] = 99;
            System.arraycopy(frame, 0, seed, 1, frame.length);
            System.arraycopy(frame, 0, seed, 1 + frame.length, frame.length);
            seeds.add(seed);
        }
        return seeds;
    }
}
