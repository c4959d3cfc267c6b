// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.ClassConflict;
import org.crdt4j.codec.ClassLayout;
import org.crdt4j.codec.ClassLayouts;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.internal.BoundedMap;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.Refusal;
import org.crdt4j.replica.message.DescribedMessages;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.Profile;
import org.crdt4j.replica.message.VersionMark;
import org.crdt4j.replica.store.LocalReplicaId;
import org.crdt4j.replica.store.Received;
import org.crdt4j.replica.store.ReplicaCounters;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges {@link Profile}s with peers, and keeps data from those whose classes conflict with the local ones. Guarded by the replica's lock.
 *
 * <p>Most messages do not name their sender, and a peer may be rolled back at any time. So profiles are not kept by peer. Each request has
 * the tag of its sender's profile, under which that profile is kept. A request with the local tag needs nothing more.
 */
public final class Introductions {
    private static final Logger LOGGER = Logger.named("org.crdt4j.replica");
    private static final int MAX_PROFILES = 64;
    private static final int MAX_PEERS = 1_024;
    private static final int MAX_TAGGED_DIGESTS = 16;

    private record Known(List<Refusal> conflicts, Set<Integer> conflictingIds) {}

    /* a conflicting replica, with the number of its last event when it said so */
    private record Barred(long lastEvent, Known peer) {

        /* A partial profile without a conflict shows a correction only if it has the classes that conflicted. */
        boolean isCorrectedIn(Profile profile) {
            return !profile.isPartial()
                    || profile.classes().stream().map(ClassLayout::id).toList().containsAll(peer.conflictingIds);
        }
    }

    private final String name;
    private final LocalReplicaId replicaId;
    private final Received received;
    private final ReplicaCounters counters;
    private final Replies replies;
    private final Consumer<List<ClassLayout>> onClasses;
    private final Profile own;
    private final Known same;
    private final Map<Long, Known> profiles = new BoundedMap<>(MAX_PROFILES);
    private final Map<ReplicaId, Barred> barred = new BoundedMap<>(MAX_PEERS);

    /* Peers with equal versions send no requests, so the first digests have the tag too, until one is answered by known peers only. */
    private final Set<ReplicaId> met = Collections.newSetFromMap(new BoundedMap<>(MAX_PEERS));
    private int digestsToTag;
    private boolean hasMetNewPeer;
    private boolean hasMetKnownPeer;

    private @Nullable DescribedMessages described;

    public Introductions(
            String name,
            LocalReplicaId replicaId,
            Received received,
            ReplicaCounters counters,
            Replies replies,
            Consumer<List<ClassLayout>> onClasses) {
        this.onClasses = onClasses;
        this.name = name;
        this.replicaId = replicaId;
        this.received = received;
        this.counters = counters;
        this.replies = replies;
        own = replies.profile();
        same = new Known(List.of(), Set.of());
        digestsToTag = own.classes().isEmpty() ? 0 : MAX_TAGGED_DIGESTS;
    }

    /** Returns the announcement for a transport that sends it to each new peer. Digests then need no tag. */
    public byte[] announce() {
        digestsToTag = 0;
        return announcement(false);
    }

    /** Returns the digest that starts a round; one that asks for the peer's capabilities if that is wanted. */
    public byte[] opening(boolean asks) {
        if (hasMetKnownPeer && !hasMetNewPeer) {
            digestsToTag = 0;
        }
        hasMetKnownPeer = false;
        hasMetNewPeer = false;
        if (digestsToTag == 0) {
            return asks ? replies.taggedDigest(false) : replies.opening();
        }
        digestsToTag--;
        return replies.taggedDigest(false);
    }

    /** Learns the profile of a peer, and then receives the enclosed message unless the classes conflict. */
    public Reaction receive(Message.Capabilities message, Supplier<Reaction> enclosed) {
        Known peer = learn(message.profile());
        if (digestsToTag > 0 && !message.profile().isPartial()) {
            boolean isNew = met.add(message.sender());
            hasMetNewPeer |= isNew;
            hasMetKnownPeer |= !isNew;
        }
        Reaction reaction;
        if (peer.conflicts.isEmpty()) {
            Barred entry = barred.get(message.sender());
            if (entry != null && entry.isCorrectedIn(message.profile())) {
                barred.remove(message.sender());
            }
            reaction = enclosed.get();
        } else {
            barred.put(message.sender(), new Barred(message.lastEvent(), peer));
            reaction = refuse(peer);
        }
        return message.asks() ? Reactions.replyingFirst(announcement(false), reaction) : reaction;
    }

    private Known learn(Profile profile) {
        Known known = find(profile.tag());
        if (known == null) {
            known = compare(profile);
            if (known.conflicts.isEmpty()) {
                onClasses.accept(profile.classes());
            }
            profiles.put(profile.tag(), known);
            for (Refusal conflict : known.conflicts) {
                LOGGER.log(Level.ERROR, "{0}: {1}", name, conflict.reason().getMessage());
            }
        }
        return known;
    }

    private Known compare(Profile peer) {
        List<ClassConflict> conflicts = new ClassLayouts(own.classes()).conflictsWith(new ClassLayouts(peer.classes()));
        return new Known(
                conflicts.stream()
                        .map(conflict -> new Refusal(
                                conflict.here().name(), new IncompatibleTypeException(conflict.describeWith("a peer"))))
                        .toList(),
                conflicts.stream().map(conflict -> conflict.here().id()).collect(Collectors.toSet()));
    }

    private @Nullable Known find(long tag) {
        return tag == own.tag() ? same : profiles.get(tag);
    }

    /** Adds the local announcement to the reaction to a tagged digest. */
    Reaction onDigest(Message.Digest digest, Reaction reaction) {
        OptionalLong tag = VersionMark.tagIn(digest.version());
        if (tag.isEmpty()) {
            return reaction;
        }
        /* the digest may be that of a barred replica which has been corrected, or of one that is not barred yet */
        Known peer = find(tag.getAsLong());
        boolean asks = peer == null || !peer.conflicts.isEmpty() || !barred.isEmpty();
        return Reactions.replyingFirst(announcement(asks), reaction);
    }

    /** Answers a pull, unless the sender would misread the answer. If that is not known yet, the sender gets the means to find out. */
    Reaction onPull(Message.Pull pull, Supplier<Iterator<byte[]>> answer) {
        OptionalLong tag = VersionMark.tagIn(pull.version());
        Known peer = tag.isPresent() ? find(tag.getAsLong()) : null;
        if (peer != null && !peer.conflicts.isEmpty()) {
            return Reactions.replyingFirst(announcement(true), refuse(peer));
        }
        return new Reaction(false, tag.isPresent() && peer == null ? enclosing(answer.get()) : answer.get());
    }

    /** Returns a function that encloses messages in the description of their classes. It needs no lock. */
    public UnaryOperator<List<byte[]>> describing() {
        DescribedMessages messages = described == null ? new DescribedMessages(replies.state.codec()) : described;
        described = messages;
        ReplicaId sender = replicaId.id();
        long lastEvent = replicaId.lastEvent();
        return batch -> messages.describe(batch, sender, lastEvent);
    }

    /* Each message carries the local announcement, since any of them can arrive first. The first one asks for that of the peer. */
    private Iterator<byte[]> enclosing(Iterator<byte[]> answer) {
        ReplicaId sender = replicaId.id();
        long lastEvent = replicaId.lastEvent();
        return new Iterator<>() {
            private boolean asks = true;

            @Override
            public boolean hasNext() {
                return answer.hasNext();
            }

            @Override
            public byte[] next() {
                byte[] message = answer.next();
                try {
                    byte[] enclosed = replies.encode(new Message.Capabilities(sender, lastEvent, own, asks, message));
                    asks = false;
                    return enclosed;
                } catch (LimitExceededException noRoom) {
                    return message;
                }
            }
        };
    }

    /** Refuses a push of a replica whose classes conflict. */
    void checkOrigin(ReplicaId origin) {
        Barred entry = barred.isEmpty() ? null : barred.get(origin);
        if (entry == null) {
            return;
        }
        if (received.version().get(origin) <= entry.lastEvent) {
            throw new IncompatibleTypeException(
                    String.valueOf(entry.peer.conflicts.get(0).reason().getMessage()));
        }
        /* an answer has brought its later events, so it may have been rolled back to a version that announces nothing */
        barred.remove(origin);
    }

    private Reaction refuse(Known peer) {
        peer.conflicts.forEach(conflict -> counters.refused(conflict.object(), conflict.reason()));
        return Reactions.NOTHING;
    }

    private byte[] announcement(boolean asks) {
        return replies.encode(new Message.Capabilities(replicaId.id(), replicaId.lastEvent(), own, asks, null));
    }
}
