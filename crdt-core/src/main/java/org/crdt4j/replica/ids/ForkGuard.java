// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.ids;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.internal.BoundedMap;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.Opening;
import org.crdt4j.replica.message.Stamps;
import org.crdt4j.replica.message.VersionMark;
import org.crdt4j.replica.store.Metric;
import org.crdt4j.replica.store.Openings;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.sync.Reactions;
import org.crdt4j.replica.sync.ReplicaIdGuard;
import org.crdt4j.replica.sync.Replies;
import org.jspecify.annotations.Nullable;

/**
 * Finds forks, before a message changes anything: a replica whose storage was restored has made other events under numbers that peers know. A fork
 * of this replica within its {@link UnconfirmedEvents} is repaired, and any other is refused. Guarded by the replica's lock.
 */
public final class ForkGuard implements ReplicaIdGuard {

    /* The proof is a conflict between the stamp of a message and the Openings here. Digests and pulls have no stamp. So if their version covers
     * unconfirmed events, this replica first requests an answer, which has one.
     *
     * Without a stamp, as from an older version, there are two proofs: the peer knows more events of this replica than it has made, or one that it
     * has not sent since it was opened. */

    private static final Logger LOGGER = Logger.named("org.crdt4j.replica");
    private static final int MAX_REMEMBERED = 64;

    /* The stamp of an answer may be lost. After this many answers without rows, the peer is taken for an older version that sends only pieces. */
    private static final int MAX_BARE_ANSWERS = 3;

    /* The peer may wait for a stamp too, so one of the two has to answer in the end. */
    private static final int MAX_UNANSWERED_PULLS = 3;

    private final ReplicaState state;
    private final Openings openings;
    private final UnconfirmedEvents events;
    private final RetirementCoordinator coordinator;
    private final Replies replies;

    /* the peers whose last stamp was refused; their messages without room for one are refused too */
    private final Map<ReplicaId, Opening> refused = new BoundedMap<>(MAX_REMEMBERED);

    /* by origin and tag, the openings of which a push was refused; their later pushes would otherwise wait for it */
    private final Map<Dot, Opening> refusedTags = new BoundedMap<>(MAX_REMEMBERED);

    private final Map<Dot, Boolean> reported = new BoundedMap<>(MAX_REMEMBERED);

    /* the first unconfirmed event when a stamp was requested; 0 if none is awaited */
    private long askedAbout;
    private int bareAnswers;
    private int unansweredPulls;

    public ForkGuard(ReplicaState state, UnconfirmedEvents events, RetirementCoordinator coordinator, Replies replies) {
        this.state = state;
        this.openings = state.openings();
        this.events = events;
        this.coordinator = coordinator;
        this.replies = replies;
    }

    @Override
    public Reaction receive(
            Message message, Consumer<Message> store, BiFunction<Message, Consumer<Message>, Reaction> protocol) {
        if (message instanceof Message.AnyPush push) {
            check(push);
            return pass(message, store, protocol);
        } else if (message instanceof Message.Events pushes) {
            pushes.events().forEach(this::check);
            return pass(message, store, protocol);
        }
        events.checkNotStuck();
        Message.Row stamp = Stamps.rowOf(message);
        List<Opening> theirs = stamp == null ? List.of() : Stamps.in(stamp, state.codec());
        checkSender(message, theirs);
        Reaction waiting = events.isOpen() ? confirm(message, theirs) : null;
        if (waiting != null) {
            return waiting;
        }
        if (lastIn(theirs) > state.replicaId().lastEvent()) {
            coordinator.leaveReplicaId(refusal(state.id(), state.replicaId().lastEvent() + 1));
        }
        Reaction reaction = stamp == null ? pass(message, store, protocol) : pass(message, stamp, store, protocol);
        openings.addAll(theirs);
        if (askedAbout > 0 && !events.beginAt(askedAbout)) {
            askedAbout = 0; // the peer's digest or pull was not answered, so the exchange starts again
            return Reactions.replyingFirst(replies.digest(false), reaction);
        }
        return reaction;
    }

    private Reaction pass(
            Message stamped,
            Message.Row stamp,
            Consumer<Message> store,
            BiFunction<Message, Consumer<Message>, Reaction> protocol) {
        Message plain = Stamps.without(stamped);
        Consumer<Message> storeStamped =
                part -> store.accept(part == plain ? stamped : Stamps.hasRoom(part) ? Stamps.with(part, stamp) : part);
        return pass(plain, storeStamped, protocol);
    }

    private Reaction pass(
            Message message, Consumer<Message> store, BiFunction<Message, Consumer<Message>, Reaction> protocol) {
        try {
            return protocol.apply(message, store);
        } catch (
                DuplicateReplicaException duplicate) { // the peer knows more events than were made; nothing was changed
            coordinator.leaveReplicaId(duplicate);
            return protocol.apply(message, store);
        }
    }

    private void check(Message.AnyPush push) {
        if (!openings.isUsual(push)) {
            Dot tag = new Dot(push.origin(), Stamps.tagOf(push));
            Opening fork = refusedTags.containsKey(tag) ? refusedTags.get(tag) : repair(Stamps.of(push));
            refuse(refusedTags.compute(tag, (same, before) -> fork));
        }
    }

    private void checkSender(Message message, List<Opening> theirs) {
        ReplicaId sender = senderOf(message);
        if (sender == null) {
            return;
        }
        if (Stamps.hasRoom(message)) {
            Opening fork = repair(theirs);
            refused.compute(sender, (same, before) -> fork);
        } else if (message instanceof Message.RangeDigest digest && isAudit(digest)) {
            refuse(repair(openingsIn(digest)));
        }
        refuse(refused.get(sender));
    }

    private static boolean isAudit(Message.RangeDigest digest) {
        return digest.range().isComparison() && VersionMark.isIn(digest.range().header());
    }

    /* an audit has no floor; in its place are the tags of the last events in its version */
    private static List<Opening> openingsIn(Message.RangeDigest audit) {
        List<Opening> last = new ArrayList<>();
        audit.floor().forEach((origin, tag) -> {
            long event = audit.range().header().get(origin);
            if (event > 0) {
                last.add(new Opening(origin, tag, event, event));
            }
        });
        return last;
    }

    /* returns a conflict that remains */
    private @Nullable Opening repair(List<Opening> theirs) {
        Opening fork = openings.conflictWith(theirs);
        if (fork == null || !fork.origin().equals(state.id()) || !events.beginAt(fork.first())) {
            return fork;
        }
        boolean isStart = theirs.stream().anyMatch(each -> isOwn(each) && each.first() < fork.first());
        if (!isStart && events.existBefore(fork.first())) {
            throw events.undecided();
        }
        coordinator.moveEvents(fork.first(), theirs.stream().filter(this::isOwn).toList());
        return openings.conflictWith(theirs);
    }

    private boolean isOwn(Opening opening) {
        return opening.origin().equals(state.id());
    }

    private long lastIn(List<Opening> theirs) {
        long last = 0;
        for (Opening each : theirs) {
            last = isOwn(each) ? Math.max(last, each.last()) : last;
        }
        return last;
    }

    private void refuse(@Nullable Opening fork) {
        if (fork == null) {
            return;
        }
        DuplicateReplicaException refusal = refusal(fork.origin(), fork.first());
        if (reported.put(new Dot(fork.origin(), fork.first()), true) == null) {
            state.counters().add(Metric.DIVERGENCES);
            LOGGER.log(Level.ERROR, "replica {0} refuses a peer: {1}", state.id(), refusal.getMessage());
        }
        throw refusal;
    }

    private static DuplicateReplicaException refusal(ReplicaId origin, long event) {
        return new DuplicateReplicaException("the peer and this replica have different changes under the event numbers"
                + " of replica " + origin + ", from " + event + " or a later one on: its storage was"
                + " restored or copied. Nothing was merged. If only that replica has its new changes, it repairs this"
                + " when it receives a digest of the other side. Otherwise keep one side; at each replica of the other"
                + " side, read what it has written, start it with an empty storage, and write that again");
    }

    /* Decides about the unconfirmed events that the peer's version covers. Returns null unless the message has to wait for that. */
    private @Nullable Reaction confirm(Message message, List<Opening> theirs) {
        VersionVector version = versionIn(message);
        if (version == null) {
            return null;
        }
        long known = version.get(state.id());
        if (!events.existBefore(known + 1)) {
            events.noteUnaware(known, message instanceof Message.Pull);
            return null;
        }
        if (Stamps.hasRoom(message) || (message instanceof Message.Advance && ++bareAnswers > MAX_BARE_ANSWERS)) {
            decide(known, lastIn(theirs));
            return null;
        } else if (message instanceof Message.Pull && ++unansweredPulls > MAX_UNANSWERED_PULLS) {
            unansweredPulls = 0;
            return null;
        } else if (message instanceof Message.Piece) {
            return Reactions.WAITING;
        } else if (message instanceof Message.RangeDigest scan && !scan.range().isComparison()) {
            return Reactions.replying(List.of(replies.rangePull(scan.range())));
        }
        askedAbout = events.first();
        return Reactions.replying(
                List.of(replies.pullRows(events.before(state.received().shortVersion(), askedAbout))));
    }

    /* The stamp has no conflict. But it may say nothing about the events of the present opening. */
    private void decide(long known, long stamped) {
        long first = events.firstOfThisOpening();
        long last = state.replicaId().lastEvent();
        boolean isDisputed = stamped < first && first <= Math.min(known, last);
        if (isDisputed && (known > last || !events.isSent(first))) {
            coordinator.moveEvents(first, List.of());
        } else {
            events.confirm(Math.min(known, last));
        }
    }

    private @Nullable VersionVector versionIn(Message message) {
        return switch (message) {
            case Message.Digest digest -> digest.version();
            case Message.Pull pull -> pull.version();
            case Message.Check check -> replies.matches(check) ? state.version() : null;
            case Message.Rows rows -> rows.header();
            case Message.Piece piece -> piece.header();
            case Message.Advance end -> end.header();
            case Message.RangeDigest digest -> digest.range().header();
            case Message.RangeRows rows -> rows.seen().join(rows.range().header());
            case Message.AnyPush _,
                    Message.Events _,
                    Message.Again _,
                    Message.RangePull _,
                    Message.Outline _,
                    Message.Capabilities _,
                    Message.Progress _,
                    Message.Mark _ -> null;
        };
    }

    /* returns null unless the message is part of an answer */
    private static @Nullable ReplicaId senderOf(Message message) {
        return switch (message) {
            case Message.Rows rows -> rows.answer().sender();
            case Message.Piece piece -> piece.whole().sender();
            case Message.Advance end -> end.answer().sender();
            case Message.RangeDigest digest -> digest.range().answer().sender();
            case Message.RangeRows rows -> rows.range().answer().sender();
            default -> null;
        };
    }

    @Override
    public void restore(Message message, Consumer<Message> protocol) {
        Message.Row stamp = Stamps.rowOf(message);
        if (stamp == null) {
            events.restore(message, protocol);
        } else {
            protocol.accept(Stamps.without(message));
            openings.addAll(Stamps.in(stamp, state.codec()));
        }
    }

    @Override
    public boolean admitsReferenceTo(long event) {
        return events.admitReferenceTo(event);
    }
}
