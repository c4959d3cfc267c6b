// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.servlet;

import jakarta.servlet.http.HttpSession;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Keeps the HTTP sessions of users alive while their sockets send messages. A container closes these sockets when the session times out, and
 * counts only requests as activity. Servlet 6.0 has no way to mark a session as used. So its timeout is extended by the time between its last
 * request and its last message, and set back at the next request. Thread-safe.
 */
final class Logins {

    /* The servlets of all endpoints share it. It holds the usual timeout, the extended one, and the time of the last message. */
    private static final String EXTENSION = Logins.class.getName();

    private static final int MILLIS_A_SECOND = 1_000;

    private final LongSupplier currentTimeMillis;

    /* Those that have had a message since the last request. */
    private final Set<Login> active = ConcurrentHashMap.newKeySet();

    /* Only the timer uses it. */
    private long checkedAt;

    Logins(LongSupplier currentTimeMillis) {
        this.currentTimeMillis = currentTimeMillis;
    }

    /** Returns what a socket of this session runs for each message. */
    Runnable of(HttpSession session) {
        return new Login(session);
    }

    /** Adjusts the timeouts, at most once a second. */
    void tick() {
        long now = currentTimeMillis.getAsLong();
        if (Math.abs(now - checkedAt) >= MILLIS_A_SECOND) {
            checkedAt = now;
            active.forEach(Login::adjust);
        }
    }

    /** Sets all timeouts back, since sessions may outlive the servlet. */
    void restore() {
        for (Login login : active) {
            login.messageAt = 0;
            login.adjust();
        }
    }

    private final class Login implements Runnable {
        private final HttpSession session;
        private volatile long messageAt;

        Login(HttpSession session) {
            this.session = session;
        }

        @Override
        public void run() {
            messageAt = currentTimeMillis.getAsLong();
            active.add(this);
        }

        void adjust() {
            try {
                if (!extend()) {
                    active.remove(this); // a message that arrives just now counts with the next one
                }
            } catch (IllegalStateException ended) {
                active.remove(this);
            }
        }

        /* Returns whether the session has to be looked at again. */
        private boolean extend() {
            long requestAt = session.getLastAccessedTime();
            int present = session.getMaxInactiveInterval();
            long[] before =
                    session.getAttribute(EXTENSION) instanceof long[] values && values[1] == present ? values : null;
            long usual = before == null ? present : before[0];
            long latest = before == null || messageAt == 0 ? messageAt : Math.max(messageAt, before[2]);
            long idle = Math.max(0, latest - requestAt) / MILLIS_A_SECOND;
            int wanted = (int) Math.min(usual + idle, Integer.MAX_VALUE);
            if (usual <= 0) { // it never times out
                return false;
            } else if (wanted != present) {
                session.setMaxInactiveInterval(wanted);
                session.setAttribute(EXTENSION, new long[] {usual, wanted, latest});
            }
            return idle > 0 && currentTimeMillis.getAsLong() - latest <= usual * MILLIS_A_SECOND;
        }
    }
}
