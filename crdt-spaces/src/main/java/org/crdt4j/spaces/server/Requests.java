// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.spaces.protocol.Capability;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/** The open requests of one session, from their arrival to the last frame of their answers. The queue of the session owns it. */
final class Requests {

    private static final int CHUNK_BYTES = 64 << 10;

    private final Hub hub;
    private final Session session;
    private final Watches watches;

    /* The answers take turns, with one frame each. */
    private final Deque<Answer> outbox = new ArrayDeque<>(2);
    private int open;
    private long waitingBytes;

    /** An answer whose changes are stored. */
    private static final class Answer {
        final @Nullable Watch watch;
        final Frame first;
        final byte[] changes;

        /* -1 before the first frame */
        int sent = -1;

        Answer(@Nullable Watch watch, Frame first, byte[] changes) {
            this.watch = watch;
            this.first = first;
            this.changes = changes;
        }
    }

    Requests(Hub hub, Session session, Watches watches) {
        this.hub = hub;
        this.session = session;
        this.watches = watches;
    }

    void begin(Frame.Sync sync) {
        Watch watch = watches.of(sync.space());
        if (++open > Frame.WINDOW || (watch != null && watch.isAsking)) {
            throw new Violation("the client does not wait for its answers");
        } else if (watch == null) {
            explain(sync.space(), new Exchange.Decline(Frame.Why.TOO_MANY));
            outbox.add(new Answer(null, new Frame.Declined(sync.space(), Frame.Why.TOO_MANY), new byte[0]));
            return;
        }
        watch.isAsking = true;
        watch.isTold = false;
        if (session.supports(Capability.REASONS)) {
            session.delays.begin(watch.space, hub.now());
        }
        attempt(watch, () -> {
            Exchange exchange = new Exchange(hub, watch);
            after(exchange.take(sync), watch, () -> answer(watch, exchange));
        });
    }

    private void answer(Watch watch, Exchange exchange) {
        Exchange.Reply reply = exchange.reply(CHUNK_BYTES);
        int bytes = reply.changes().length;
        if (bytes > CHUNK_BYTES && !fits(bytes)) {
            session.allowance.spendAtMost(bytes);
            throw Exchange.Decline.later(SyncReason.Kind.LIMIT, "too many large answers are waiting");
        }
        count(bytes);
        var unused = reply.stored()
                .whenComplete((stored, failure) -> session.execute(() -> {
                    if (failure == null) {
                        session.delays.end(watch.space);
                        SyncReason refusal = exchange.refusal();
                        if (refusal != null) {
                            session.explain(watch.space, refusal);
                        }
                        outbox.add(new Answer(watch, reply.state(), reply.changes()));
                    } else {
                        count(-bytes);
                        notStored(watch);
                    }
                }));
    }

    /* One answer always fits, whatever its size. */
    private boolean fits(int bytes) {
        long total = hub.waitingBytes.get();
        return (waitingBytes <= CHUNK_BYTES || waitingBytes + bytes <= hub.rules.maxWaitingBytes())
                && total <= hub.rules.maxTotalWaitingBytes();
    }

    private void count(long bytes) {
        waitingBytes += bytes;
        hub.waitingBytes.addAndGet(bytes);
    }

    private void after(CompletableFuture<Void> stored, Watch watch, Runnable step) {
        if (stored.isDone() && !stored.isCompletedExceptionally()) {
            step.run();
            return;
        }
        var unused = stored.whenComplete((done, failure) ->
                session.execute(failure == null ? () -> attempt(watch, step) : () -> notStored(watch)));
    }

    /* One space that fails does not end the connection. */
    private void attempt(Watch watch, Runnable step) {
        try {
            step.run();
        } catch (Violation violation) {
            throw violation;
        } catch (Exchange.Decline declined) {
            decline(watch, declined);
        } catch (RuntimeException failure) {
            hub.failed("space '" + watch.space + "' cannot be served now", failure);
            decline(watch, new Exchange.Decline(Frame.Why.LATER));
        }
    }

    private void notStored(Watch watch) {
        decline(
                watch,
                Exchange.Decline.later(SyncReason.Kind.SERVER_CANNOT_STORE, "the server has not stored the changes"));
    }

    /* The other answers say by themselves why they decline. */
    private void explain(String space, Exchange.Decline declined) {
        session.count(space, declined.reason);
        if (declined.why == Frame.Why.LATER) {
            session.explain(space, declined.reason);
        }
    }

    private void decline(Watch watch, Exchange.Decline declined) {
        Frame.Why why = declined.why;
        session.delays.end(watch.space);
        explain(watch.space, declined);
        watch.forgetSigned();
        watch.isTold = why != Frame.Why.NO_ACCESS;
        if (why == Frame.Why.NO_ACCESS) {
            watch.access = Access.NONE;
        }
        if (why == Frame.Why.NO_ACCESS || why == Frame.Why.DELETED) {
            watches.admit(watch, false); // the space leaves the device
        }
        outbox.add(new Answer(watch, new Frame.Declined(watch.space, why), new byte[0]));
    }

    /** Sends as much as the client may get; returns whether that is all. */
    boolean send() {
        while (!outbox.isEmpty() && session.hasRoom()) {
            Answer answer = outbox.remove();
            Watch watch = answer.watch;
            if (watch == null || answer.first instanceof Frame.Declined) {
                session.send(answer.first);
                finish(watch);
            } else {
                count(-answer.changes.length);
                attempt(watch, () -> sendNext(watch, answer));
            }
        }
        return outbox.isEmpty();
    }

    /* Access may have ended since the request. An answer without changes, such as the confirmation of an upload, shows no content. */
    private void sendNext(Watch watch, Answer answer) {
        if (answer.changes.length > 0 && session.access(watch.space) == Access.NONE) {
            throw new Exchange.Decline(Frame.Why.NO_ACCESS);
        }
        int from = Math.max(0, answer.sent);
        int to = (int) Math.min(answer.changes.length, (long) from + CHUNK_BYTES);
        session.send(
                answer.sent < 0
                        ? answer.first
                        : new Frame.More(watch.space, Arrays.copyOfRange(answer.changes, from, to)));
        answer.sent = to;
        if (to < answer.changes.length) {
            count(answer.changes.length);
            outbox.add(answer);
        } else {
            finish(watch);
        }
    }

    private void finish(@Nullable Watch watch) {
        open--;
        if (watch != null) {
            watch.isAsking = false;
            session.markDue(watch);
        }
    }

    void close() {
        count(-waitingBytes);
        outbox.clear();
    }
}
