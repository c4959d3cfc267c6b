// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import java.io.EOFException;
import java.io.IOException;
import java.security.SecureRandom;
import org.crdt4j.net.message.Frame;
import org.crdt4j.net.message.FrameDecoder;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.net.message.RefusedException;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.security.Opener;
import org.crdt4j.net.security.Sealer;
import org.crdt4j.net.security.SecretHandshake;
import org.jspecify.annotations.Nullable;

/**
 * A connection protected by a shared secret. Before the handshake is complete, and after a refusal, it returns the received bytes
 * unchanged.
 */
final class SecretConnection implements Transport.Connection {
    /** More than any step of the handshake needs, and small enough to be harmless. */
    private static final int STEP_LIMIT = 1 << 10;

    /** The peer can read nothing of a record until it is complete, so records are as short as those of TLS. */
    private static final int RECORD = 16 << 10;

    private final Transport.Connection carrier;
    private final KeyRing secrets;
    private final SecureRandom random;
    private final boolean dialed;
    private volatile @Nullable Sealer sealer;
    private @Nullable Opener opener;
    private byte[] opened = {};
    private int position;

    SecretConnection(Transport.Connection carrier, KeyRing secrets, SecureRandom random, boolean dialed) {
        this.carrier = carrier;
        this.secrets = secrets;
        this.random = random;
        this.dialed = dialed;
    }

    @Override
    public Credentials authenticate(byte[] introduction) throws IOException {
        SecretHandshake handshake = new SecretHandshake(dialed, secrets.secrets(), introduction, random);
        try {
            shakeHands(handshake);
        } catch (RefusedException e) {
            // In plain text, like the rest of the handshake, because there are no keys yet.
            send(new LinkMessage.Reject(e.reason()));
            carrier.finish();
            throw AuthenticationException.here(e.reason(), e.getMessage(), e);
        }
        return new Announced(handshake);
    }

    private void shakeHands(SecretHandshake handshake) throws IOException, RefusedException {
        if (dialed) {
            send(handshake.begin());
        }
        FrameDecoder decoder = new FrameDecoder(STEP_LIMIT);
        byte[] piece = new byte[STEP_LIMIT];
        boolean hasBegun = dialed;
        while (!handshake.isDone()) {
            LinkMessage message = decoder.next();
            if (message == null) {
                int count = carrier.read(piece);
                if (count < 0 && !hasBegun) {
                    throw new EOFException("the other side sent nothing, like a health check");
                }
                hasBegun = true;
                if (count < 0) {
                    throw new RefusedException(RejectReason.TRUNCATED, "the connection ended within the handshake");
                }
                decoder.feed(piece, 0, count);
            } else if (message instanceof LinkMessage.Reject reject) {
                throw AuthenticationException.there(reject.reason(), meaning(reject.reason()), null);
            } else {
                LinkMessage reply = handshake.received(message);
                if (reply != null) {
                    send(reply);
                }
            }
        }
        byte[] sealed = decoder.rest();
        Opener open = handshake.opener();
        open.feed(sealed, 0, sealed.length);
        opener = open;
        sealer = handshake.sealer();
    }

    private static String meaning(RejectReason reason) {
        return switch (reason) {
            case UNPROTECTED -> "this node has a secret, and the other side has none";
            case WRONG_SECRET -> "the other side knows none of the secrets of this node";
            default -> "refused by the other end";
        };
    }

    private void send(LinkMessage message) throws IOException {
        byte[] frame = Frame.encode(message);
        carrier.write(frame, 0, frame.length);
    }

    @Override
    public PeerAddress remote() {
        return carrier.remote();
    }

    @Override
    public int read(byte[] buffer) throws IOException {
        while (position == opened.length) {
            Opener open = opener;
            if (open == null) {
                return carrier.read(buffer);
            }
            byte[] next = next(open);
            if (next != null) {
                opened = next;
                position = 0;
                continue;
            }
            int count = carrier.read(buffer);
            if (count < 0 && open.isWithinRecord()) {
                throw refusal(RejectReason.TRUNCATED, "the connection ended within a sealed record");
            }
            if (count < 0) {
                return count;
            }
            open.feed(buffer, 0, count);
        }
        int taken = Math.min(buffer.length, opened.length - position);
        System.arraycopy(opened, position, buffer, 0, taken);
        position += taken;
        return taken;
    }

    private byte @Nullable [] next(Opener open) throws IOException {
        try {
            return open.next();
        } catch (RefusedException e) {
            throw refusal(e.reason(), e.getMessage());
        }
    }

    private AuthenticationException refusal(RejectReason reason, @Nullable String message) {
        opener = null;
        return AuthenticationException.here(reason, message, null);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        Sealer seal = sealer;
        if (seal == null) {
            throw new IOException("the handshake with the shared secret is not complete");
        }
        for (int done = 0; done < length; done += RECORD) {
            byte[] record = seal.seal(bytes, offset + done, Math.min(RECORD, length - done));
            carrier.write(record, 0, record.length);
        }
    }

    @Override
    public void finish() throws IOException {
        carrier.finish();
    }

    @Override
    public void close() throws IOException {
        carrier.close();
    }

    /** The other end knows the secret. Which replica it is it claims itself, and the claim must match the one of the handshake. */
    private record Announced(SecretHandshake handshake) implements Credentials {

        @Override
        public @Nullable String objection(String name, byte[] introduction) {
            return handshake.announced(introduction)
                    ? null
                    : "\"" + name + "\" is not the replica that the other side announced in the handshake";
        }

        @Override
        public @Nullable String fingerprint() {
            return null;
        }
    }
}
