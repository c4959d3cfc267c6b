// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.message;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.replica.ReadToken;
import org.jspecify.annotations.Nullable;

/** A message between the two ends of a connection. Messages between replicas are carried in {@link Data}, which is not parsed here. */
public sealed interface LinkMessage {

    /**
     * The first message of the side that dialed.
     *
     * @param version the protocol version of the sender
     * @param identity the identity of the sender
     * @param attempt increases with each connection that this node dials, and says which link the connection may replace
     */
    record Hello(int version, Identity identity, long attempt) implements LinkMessage {}

    /**
     * The answer to {@link Hello}: the connection is established.
     *
     * @param version the protocol version of the sender
     * @param identity the identity of the sender
     * @param attempt the attempt of the {@link Hello}; its complement if the sender keeps an earlier link in place of this one
     */
    record HelloAck(int version, Identity identity, long attempt) implements LinkMessage {}

    /** Bytes sent from replica to replica. The array is shared, not copied, and must not be changed. */
    final class Data implements LinkMessage {

        /** The kind of the bytes, which the network does not parse. */
        public enum Kind {
            /** The first or a middle part of bytes that do not fit into one frame; the rest follows. */
            FRAGMENT,
            /** A fresh delta, best effort. */
            PUSH,
            /** Starts an anti-entropy exchange. */
            DIGEST,
            /** A part of an answer; more parts follow. */
            PART,
            /** The last part of an answer. */
            END
        }

        private final Kind kind;
        private final byte[] body;

        /**
         * Creates a message.
         *
         * @param kind the kind of the bytes
         * @param body the bytes; not copied
         */
        public Data(Kind kind, byte[] body) {
            this.kind = kind;
            this.body = body;
        }

        /** Returns the kind of the bytes. */
        public Kind kind() {
            return kind;
        }

        /** Returns the bytes themselves, not a copy. */
        public byte[] body() {
            return body;
        }

        @Override
        public String toString() {
            return "Data[" + kind + ", " + body.length + " bytes]";
        }
    }

    /**
     * Announces what the sender understands. It is the first message after the greeting.
     *
     * @param parameters the capabilities, each with its parameter, which may be empty; the arrays are shared, not copied
     */
    record Capabilities(Map<LinkCapability, byte[]> parameters) implements LinkMessage {
        /** Copies the map, in the order of the capabilities. */
        public Capabilities {
            parameters = Collections.unmodifiableMap(new TreeMap<>(parameters));
        }
    }

    /**
     * Says whether the sender has the data, for a peer with {@link LinkCapability#STATUS}.
     *
     * @param stage how far the sender is
     * @param absences members without storage that the receiver may never meet; only in the first status on a link, and before a farewell
     */
    record Status(Stage stage, List<Absence> absences) implements LinkMessage {
        /** The most absences in one message. */
        public static final int LIMIT = 4_096;

        /** Copies the list. */
        public Status {
            absences = List.copyOf(absences);
        }

        /** How far a node is with getting the data of its cluster. */
        public enum Stage {
            /** It does not have the data, and a peer or a seed may have it. */
            WAITING(0),
            /** Neither it nor a node that it reaches has data, but nobody listens at one of its seeds. */
            SEED_DOWN(1),
            /** It has reached all its seeds, and none has data. */
            EMPTY(2),
            /** It has the data; this stage is final. */
            HAS_DATA(3);

            final int code;

            Stage(int code) {
                this.code = code;
            }

            /* a stage of a later version promises nothing */
            static Stage of(int code) {
                for (Stage stage : values()) {
                    if (stage.code == code) {
                        return stage;
                    }
                }
                return WAITING;
            }
        }

        /**
         * A member without storage.
         *
         * @param member its replica ID
         * @param millis for how long it has been absent
         */
        public record Absence(ReplicaId member, long millis) {}
    }

    /**
     * Says what the sender has, and answers the questions of the receiver, for a peer with {@link LinkCapability#RECEIPTS}. A receipt whose
     * question has a new number asks whether the receiver has the events of its token. All numbers start at 1, and only grow.
     *
     * @param question the latest question of the sender
     * @param heard the latest question of the receiver that had arrived when the token was taken
     * @param held the latest question of the receiver whose events the sender has, and has stored if it has a storage
     * @param kept the latest question of the receiver whose events have reached a node that was not leaving
     * @param distance 0 if the sender is not leaving, else the number of links to such a node, or {@link #NO_ROUTE}
     * @param refuses whether the sender has refused data of the receiver since {@code held} last grew
     * @param token the events of the sender; null if it needs a digest first, to rule out that its storage is a restored backup
     */
    record Receipt(
            long question,
            long heard,
            long held,
            long kept,
            int distance,
            boolean refuses,
            @Nullable ReadToken token) implements LinkMessage {
        /** The distance of a node that knows no path to a node that stays. */
        public static final int NO_ROUTE = 16;

        /** Returns a copy with another token. */
        public Receipt with(@Nullable ReadToken newToken) {
            return new Receipt(question, heard, held, kept, distance, refuses, newToken);
        }
    }

    /** A receipt that a {@link ReceiptPacker} has packed, for a peer with {@link LinkCapability#PACKED_RECEIPTS}. */
    final class PackedReceipt implements LinkMessage {
        final byte[] body;

        PackedReceipt(byte[] body) {
            this.body = body;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof PackedReceipt packed && Arrays.equals(body, packed.body);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(body);
        }

        @Override
        public String toString() {
            return "PackedReceipt[" + body.length + " bytes]";
        }
    }

    /**
     * Names the members that have stopped in order, for a peer with {@link LinkCapability#FAREWELLS}. That peer may have joined later.
     *
     * @param members their farewells
     */
    record Farewells(List<Farewell> members) implements LinkMessage {

        /** Copies the list. */
        public Farewells {
            members = List.copyOf(members);
        }

        /**
         * The farewell of one member.
         *
         * @param member its replica ID
         * @param incarnation its incarnation as a member at that time; a greater one shows that it has returned
         * @param hasStorage whether it may restart from a storage
         */
        public record Farewell(ReplicaId member, long incarnation, boolean hasStorage) {}
    }

    /** Pushes that a {@link PushPacker} has packed, for a peer with {@link LinkCapability#PACKED_PUSHES}. The array is shared, not copied. */
    final class Pushes implements LinkMessage {
        private final byte[] body;

        /**
         * Creates a message.
         *
         * @param body the packed pushes; not copied
         */
        public Pushes(byte[] body) {
            this.body = body;
        }

        /** Returns the packed pushes, not a copy. */
        public byte[] body() {
            return body;
        }

        @Override
        public String toString() {
            return "Pushes[" + body.length + " bytes]";
        }
    }

    /** A step of the handshake in which both sides prove that they know a secret. The array is shared, not copied. */
    final class Handshake implements LinkMessage {

        /** The steps, in order. */
        public enum Step {
            /** The first message of the side that dialed. */
            CHALLENGE,
            /** The contribution of the other side to the keys. */
            ANSWER,
            /** The proof of the side that dialed. */
            PROOF,
            /** The proof of the other side. */
            CONFIRM
        }

        private final Step step;
        private final byte[] body;

        /**
         * Creates a step.
         *
         * @param body its content; not copied
         */
        public Handshake(Step step, byte[] body) {
            this.step = step;
            this.body = body;
        }

        /** Returns which step this is. */
        public Step step() {
            return step;
        }

        /** Returns the content, not a copy. */
        public byte[] body() {
            return body;
        }

        @Override
        public String toString() {
            return "Handshake[" + step + ", " + body.length + " bytes]";
        }
    }

    /**
     * Requests a sign of life.
     *
     * @param token returned in the {@link Pong}
     */
    record Ping(long token) implements LinkMessage {}

    /**
     * The answer to a {@link Ping}.
     *
     * @param token the token of the {@link Ping}
     */
    record Pong(long token) implements LinkMessage {}

    /**
     * Asks another node to ping a member that has not answered.
     *
     * @param token returned in the {@link Pong} or the {@link Nack}
     * @param target the member to ping
     */
    record PingRequest(long token, ReplicaId target) implements LinkMessage {}

    /** The answer to {@link PingRequest} if the member does not answer this node either. */
    record Nack(long token) implements LinkMessage {}

    /**
     * States of members.
     *
     * @param purpose determines how the receiver answers
     * @param hash the hash of the sender's table; only used with {@link Purpose#CHECK}
     * @param rumours at most {@link #LIMIT}
     */
    record Rumours(Purpose purpose, long hash, List<Rumour> rumours) implements LinkMessage {

        /** The most rumours in one message. */
        public static final int LIMIT = 255;

        /** The purpose of the message. */
        public enum Purpose {
            /** Changes. Not answered. */
            NEWS,
            /** Also requests the table of the receiver if its hash differs. */
            CHECK,
            /** A part of the sender's table. */
            PART,
            /** The last part; answered with the states that the sender lacks. */
            TABLE
        }

        /** Copies the list. */
        public Rumours {
            if (rumours.size() > LIMIT) {
                throw new IllegalArgumentException(rumours.size() + " rumours at once");
            }
            rumours = List.copyOf(rumours);
        }
    }

    /**
     * Announces deltas that the sender has and does not push, because the receiver asked for no pushes, or because they are large.
     *
     * @param ids their identifiers, at least one and at most {@link #LIMIT}
     */
    record Have(List<Long> ids) implements LinkMessage {

        /** The most identifiers in one message. */
        public static final int LIMIT = 255;

        /** Copies the list. */
        public Have {
            if (ids.isEmpty() || ids.size() > LIMIT) {
                throw new IllegalArgumentException(ids.size() + " names at once");
            }
            ids = List.copyOf(ids);
        }
    }

    /**
     * Requests a delta that the receiver has announced, and its pushes from now on.
     *
     * @param id the identifier of the delta
     */
    record Graft(long id) implements LinkMessage {}

    /** Asks the receiver to announce its deltas instead of pushing them, because its pushes arrive too late. */
    record Prune() implements LinkMessage {}

    /**
     * Announces to which peers the sender pushes directly, until its next such message; the receiver need not forward these pushes to them.
     *
     * @param peers at most {@link #LIMIT}
     */
    record Reach(List<ReplicaId> peers) implements LinkMessage {

        /** The most peers in one message. A node with more peers sends an empty list. */
        public static final int LIMIT = 255;

        /** Copies the list. */
        public Reach {
            if (peers.size() > LIMIT) {
                throw new IllegalArgumentException(peers.size() + " peers at once");
            }
            peers = List.copyOf(peers);
        }
    }

    /**
     * Acknowledges parts of answers, so that as many more may be sent.
     *
     * @param parts how many since the last acknowledgement; {@link Data.Kind#END} counts too
     */
    record Ack(int parts) implements LinkMessage {}

    /** The last message of a side that closes the connection regularly. */
    record Bye() implements LinkMessage {}

    /** The last message of a side that refuses the other. */
    record Reject(RejectReason reason) implements LinkMessage {}
}
