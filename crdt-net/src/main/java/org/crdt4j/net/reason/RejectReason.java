// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.reason;

/**
 * Why a node refused bytes, a peer or a connection.
 *
 * <p>The node that refuses counts each refusal under its reason. If the connection still works, it sends the reason to the other side as
 * one byte before it closes the connection.
 */
public enum RejectReason {
    /** The first bytes of a frame are not those of this protocol. */
    WRONG_MAGIC(1),
    /** The other side uses another version of the protocol, or a release before 1.0.0. */
    WRONG_VERSION(2),
    /** A frame declares more bytes than are allowed at this point of the connection. */
    OVERSIZE(3),
    /** The checksum of a frame does not match its bytes. */
    BAD_CHECKSUM(4),
    /** The frame is intact, but its content is not a valid message. */
    MALFORMED(5),
    /** A valid message at the wrong time, such as data before the handshake. */
    UNEXPECTED(6),
    /** The connection ended within a frame. */
    TRUNCATED(7),
    /** The peer belongs to a cluster with another name. */
    WRONG_CLUSTER(8),
    /** The node connected to itself, for instance because its own address is in its list of seeds. */
    SELF(9),
    /** Another process claims the ID of this replica. */
    DUPLICATE_REPLICA(10),
    /** There is another connection with the same peer, and that one stays. */
    DUPLICATE_LINK(11),
    /** The link to this peer was cut on purpose. */
    CUT(12),
    /** Too many connections have not finished their handshake. */
    TOO_MANY_PENDING(13),
    /** The node has reached its limit of peers. */
    TOO_MANY_PEERS(14),
    /** The handshake was not completed in time. */
    LATE_HANDSHAKE(15),
    /** No message of the peer has arrived for too long. */
    SILENT(16),
    /** The peer has not accepted the bytes sent to it for too long. */
    STALLED(17),
    /** The replica found a message to be damaged. */
    CORRUPT_DATA(18),
    /** A message exceeds one of the replica's limits. */
    LIMIT_EXCEEDED(19),
    /** The replica refused a message for another reason, such as an object of an incompatible type. */
    REFUSED_DATA(20),
    /** A message of a peer or of this node's own replica exceeds the node's {@code messageBytes}. It is dropped, and the link stays. */
    TOO_LARGE(21),
    /** A bug in this program; the log has the stack trace. */
    INTERNAL(22),
    /** The other side does not protect the connection as this node requires: plain text, an old version of TLS, or no shared secret. */
    UNPROTECTED(23),
    /** The other side has no certificate, or one that has expired or is not signed by a trusted authority. */
    BAD_CERTIFICATE(24),
    /** The other side does not know a shared secret of this node. */
    WRONG_SECRET(25),
    /** The other side claims a replica ID other than the one it has proven. */
    WRONG_IDENTITY(26),
    /** Encrypted bytes were changed, repeated, omitted or reordered in transit. */
    BAD_SEAL(27),
    /** One source connects too often. */
    TOO_FAST(28),
    /** The peer has recently sent damaged bytes. */
    QUARANTINED(29),
    /** The incomplete messages of all peers together take too much memory. */
    OVER_BUDGET(30),
    /** A report about a member has an incarnation or an address that no correct member can have. */
    ABSURD_RUMOUR(31),
    /** A report about a member contradicts the replica ID that the member has proven. */
    FALSE_RUMOUR(32),
    /** A report about a new member, although the node has reached its limit of members. */
    TOO_MANY_MEMBERS(33),
    /** The link exceeds what a node of a large cluster needs. This is no error. */
    SPARE(34),
    /** A reason that this version does not know. */
    UNKNOWN(0);

    private final int code;

    RejectReason(int code) {
        this.code = code;
    }

    /**
     * Returns the byte that represents this reason in messages.
     *
     * @return from 0 to 127
     */
    public int code() {
        return code;
    }

    /**
     * Returns the reason for a byte.
     *
     * @param code the received byte
     * @return the reason; {@link #UNKNOWN} if this version has none with that code
     */
    public static RejectReason of(int code) {
        for (RejectReason reason : values()) {
            if (reason.code == code) {
                return reason;
            }
        }
        return UNKNOWN;
    }
}
