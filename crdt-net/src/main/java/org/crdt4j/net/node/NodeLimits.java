// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

/**
 * The limits of a node. They bound what all peers together can make it hold.
 *
 * @param pending connections that have not completed their handshake
 * @param peers linked peers at a time
 * @param messageBytes the most bytes of one message between replicas
 * @param queuedPushes how many fresh deltas wait for one peer before a digest replaces them
 * @param queuedBytes the most bytes of these deltas
 * @param queuedAnswers how many answers wait for one peer; each is created while it is sent, and takes little memory before
 * @param unfinishedBytes the most bytes of fragmented messages that are incomplete or being processed, of all peers
 * @param acceptBurst how many connections one source may open at once
 * @param acceptsPerSecond how many connections it may open per second after that
 * @param members how many other members of the cluster are remembered
 * @param mesh up to how many other members the node keeps a link to each; 0: it dials only its seeds
 */
public record NodeLimits(
        int pending,
        int peers,
        int messageBytes,
        int queuedPushes,
        int queuedBytes,
        int queuedAnswers,
        long unfinishedBytes,
        int acceptBurst,
        int acceptsPerSecond,
        int members,
        int mesh) {

    /** Checks the limits. */
    public NodeLimits {
        if (pending < 1 || peers < 1 || messageBytes < 1 || queuedPushes < 1 || queuedBytes < 1 || queuedAnswers < 1) {
            throw new IllegalArgumentException("every limit must be at least 1");
        }
        if (acceptBurst < 1 || acceptsPerSecond < 1) {
            throw new IllegalArgumentException("a source must be able to connect at least once a second");
        }
        if (members < 1 || mesh < 0) {
            throw new IllegalArgumentException(
                    "members must be at least 1, and mesh at least 0: " + members + ", " + mesh);
        }
        if (unfinishedBytes < messageBytes) {
            throw new IllegalArgumentException("unfinishedBytes, " + unfinishedBytes
                    + ", has no room for one message of " + messageBytes + " bytes");
        }
    }

    /**
     * Returns the default limits: 64 pending connections, 128 peers, 64 MiB per message; for each peer 8,192 pushes with up to 4 MiB, and
     * 64 answers; 128 MiB of incomplete messages; 256 connections of one source at once, and 64 per second after that; 16,384 members, and
     * a link to each of up to 32.
     */
    public static NodeLimits standard() {
        return new NodeLimits(64, 128, 64 << 20, 8192, 4 << 20, 64, 128 << 20, 256, 64, 16_384, 32);
    }

    /**
     * Returns a copy with other limits for connections.
     *
     * @param newPending how many may be in their handshake
     * @param newPeers how many peers may be linked
     */
    public NodeLimits withConnections(int newPending, int newPeers) {
        return new NodeLimits(
                newPending,
                newPeers,
                messageBytes,
                queuedPushes,
                queuedBytes,
                queuedAnswers,
                unfinishedBytes,
                acceptBurst,
                acceptsPerSecond,
                members,
                mesh);
    }

    /**
     * Returns a copy with another size of messages, and room for two incomplete ones of that size.
     *
     * @param newMessageBytes the most bytes of one message between replicas
     */
    public NodeLimits withMessageBytes(int newMessageBytes) {
        return new NodeLimits(
                pending,
                peers,
                newMessageBytes,
                queuedPushes,
                queuedBytes,
                queuedAnswers,
                2L * newMessageBytes,
                acceptBurst,
                acceptsPerSecond,
                members,
                mesh);
    }

    /**
     * Returns a copy with other queue limits.
     *
     * @param newPushes how many fresh deltas wait for one peer
     * @param newBytes the most bytes of these deltas
     */
    public NodeLimits withQueues(int newPushes, int newBytes) {
        return new NodeLimits(
                pending,
                peers,
                messageBytes,
                newPushes,
                newBytes,
                queuedAnswers,
                unfinishedBytes,
                acceptBurst,
                acceptsPerSecond,
                members,
                mesh);
    }

    /**
     * Returns a copy with another limit for incomplete messages.
     *
     * @param newUnfinishedBytes the most bytes of all peers together, at least the size of one message
     */
    public NodeLimits withUnfinishedBytes(long newUnfinishedBytes) {
        return new NodeLimits(
                pending,
                peers,
                messageBytes,
                queuedPushes,
                queuedBytes,
                queuedAnswers,
                newUnfinishedBytes,
                acceptBurst,
                acceptsPerSecond,
                members,
                mesh);
    }

    /**
     * Returns a copy with another rate of connections.
     *
     * @param newBurst how many connections one source may open at once
     * @param newPerSecond how many per second after that
     */
    public NodeLimits withAcceptRate(int newBurst, int newPerSecond) {
        return new NodeLimits(
                pending,
                peers,
                messageBytes,
                queuedPushes,
                queuedBytes,
                queuedAnswers,
                unfinishedBytes,
                newBurst,
                newPerSecond,
                members,
                mesh);
    }

    /**
     * Returns a copy with other limits for members.
     *
     * @param newMembers how many other members are remembered
     * @param newMesh up to how many of them the node keeps a link to each; 0: it dials only its seeds
     */
    public NodeLimits withMembers(int newMembers, int newMesh) {
        return new NodeLimits(
                pending,
                peers,
                messageBytes,
                queuedPushes,
                queuedBytes,
                queuedAnswers,
                unfinishedBytes,
                acceptBurst,
                acceptsPerSecond,
                newMembers,
                newMesh);
    }
}
