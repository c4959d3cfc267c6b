// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.yjs.wire.ByteInput;
import org.jspecify.annotations.Nullable;

/** One document on one socket: its request, the grant for it, and the session while that lasts. Thread-safe. */
final class Visit {

    private static final long LONGEST_NOTICE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The connection of a visit, with what its protocol says about access. */
    interface Channel extends YConnection {

        /** Tells the browser its rights. */
        default void granted(YAccess access) {}

        /** Asks the browser for a new token. */
        default void askForToken() {}
    }

    private record Term(long noticeAt, long endsAt) {}

    final String document;
    private final YEditors editors;
    private final Handshake handshake;
    private final Protocol protocol;
    private final Channel channel;

    /* The monitor orders the calls of the access function, which may block. The timer never takes it. */
    private @Nullable String token;

    private volatile YGrant grant = YGrant.none();
    private volatile @Nullable YSession session;
    private volatile @Nullable Term term;
    private volatile @Nullable Term noticed;
    private volatile boolean isClosed;

    Visit(YEditors editors, String document, Handshake handshake, Protocol protocol, Channel channel) {
        this.editors = editors;
        this.document = document;
        this.handshake = handshake;
        this.protocol = protocol;
        this.channel = channel;
    }

    /** Asks the access function with the first token or a new one. The first grant opens the document. */
    synchronized void authenticate(String newToken) {
        if (!editors.isName(document)) {
            end(YSession.INVALID, "the name of the document is empty, too long or not printable");
            return;
        }
        token = newToken;
        if (editors.add(this)) { // first, so that no change of access is missed
            check(true);
        } else {
            end(YSession.RECONNECT, "the server stops");
        }
    }

    /** Asks the access function again. */
    synchronized void check(boolean isAsked) {
        if (token == null || isClosed) {
            return;
        }
        try {
            YGrant before = grant;
            YGrant next = editors.grant(YRequest.of(document, token, handshake));
            if (next.access() == YAccess.NONE) {
                end(YSession.FORBIDDEN, "no access to this document");
                return;
            }
            grant = next;
            term = termOf(next.validity());
            if (isAsked || next.access() != before.access()) {
                channel.granted(next.access());
            }
            admit(new YSession.Editor(next.access(), next.user(), next.author()));
        } catch (StoreException outage) { // every browser repeats this every few seconds
            YSession.LOGGER.log(Level.WARNING, () -> "the document '" + document + "' cannot be loaded now: " + outage);
            end(YSession.FAILED, "the store does not answer");
        } catch (RuntimeException failure) {
            YSession.LOGGER.log(Level.ERROR, "opening the document '" + document + "' failed", failure);
            end(YSession.FAILED, "the server failed");
        }
    }

    private @Nullable Term termOf(@Nullable Duration validity) {
        if (validity == null) {
            return null;
        }
        long end = editors.rooms.nanoTime.getAsLong() + validity.toNanos();
        return new Term(end - Math.min(LONGEST_NOTICE_NANOS, validity.toNanos() / 2), end);
    }

    private void admit(YSession.Editor editor) {
        YSession present = session;
        if (present != null) {
            present.setEditor(editor);
            return;
        }
        YSession opened = editors.rooms.enter(document, room -> new YSession(room, channel, protocol, editor));
        session = opened;
        if (isClosed) {
            opened.close();
        } else {
            opened.begin();
        }
    }

    boolean mayWrite() {
        return grant.access() == YAccess.WRITE;
    }

    void receive(long kind, ByteInput in) {
        endIfExpired(editors.rooms.nanoTime.getAsLong()); // the timer may be late
        YSession present = session;
        if (present == null || isClosed) {
            return;
        }
        if (kind == Messages.STATELESS && protocol == Protocol.HOCUSPOCUS) {
            editors.tell(new YMessage(
                    document, grant, in.string(), answer -> present.sendStateless(Messages.stateless(answer))));
        } else {
            present.receive(kind, in);
        }
    }

    /** Asks for a new token shortly before the grant ends, and ends the visit with it. */
    void tick(long now) {
        endIfExpired(now);
        Term present = term;
        if (present != null && !isClosed && now - present.noticeAt >= 0 && !present.equals(noticed)) {
            noticed = present;
            channel.askForToken();
        }
    }

    private void endIfExpired(long now) {
        Term present = term;
        if (present != null && now - present.endsAt >= 0) {
            end(YSession.RECONNECT, "the access has expired");
        }
    }

    /** Ends the visit, and tells the browser why. */
    void end(int code, String reason) {
        if (!isClosed) {
            close();
            channel.close(code, reason);
        }
    }

    /** Ends the visit because the browser has left, or has been told. */
    void close() {
        isClosed = true;
        editors.remove(this);
        YSession present = session;
        if (present != null) {
            present.close();
        }
    }
}
