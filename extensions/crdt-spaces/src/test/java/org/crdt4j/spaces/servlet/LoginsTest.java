// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.servlet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.servlet.http.HttpSession;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The timeout of an HTTP session whose user has a socket, in virtual time. */
final class LoginsTest {

    private long seconds = 1_000;
    private long requestAt = seconds;
    private int timeout = 60;
    private boolean isLoggedOut;
    private final Map<Object, Object> attributes = new HashMap<>();
    private final Logins logins = new Logins(() -> seconds * 1_000);
    private final HttpSession session = (HttpSession) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {HttpSession.class}, (proxy, method, arguments) -> {
                if (isLoggedOut) {
                    throw new IllegalStateException("the session has ended");
                }
                return switch (method.getName()) {
                    case "getLastAccessedTime" -> (Object) (requestAt * 1_000);
                    case "getMaxInactiveInterval" -> (Object) timeout;
                    case "setMaxInactiveInterval" -> {
                        timeout = (Integer) arguments[0];
                        yield null;
                    }
                    case "getAttribute" -> attributes.get(arguments[0]);
                    default -> attributes.put(arguments[0], arguments[1]);
                };
            });
    private final Runnable message = logins.of(session);

    private void sendAfter(int pause, Runnable socket) {
        seconds += pause;
        socket.run();
        logins.tick();
    }

    private long secondsLeft() {
        return requestAt + timeout - seconds;
    }

    @Test
    void session_endsOneTimeoutAfterTheLastMessage() {
        for (int round = 0; round < 10; round++) {
            sendAfter(50, message);
            assertEquals(60, secondsLeft());
        }
        sendAfter(59, () -> {});
        assertEquals(1, secondsLeft());
    }

    @Test
    void request_setsTheTimeoutBack() {
        sendAfter(50, message);
        sendAfter(50, () -> requestAt = seconds);
        assertEquals(60, timeout);
    }

    @Test
    void socketsOfTwoEndpoints_extendItOnlyOnce() {
        Logins others = new Logins(() -> seconds * 1_000);
        sendAfter(20, message);
        sendAfter(20, others.of(session));
        others.tick();
        sendAfter(1, () -> {});
        assertEquals(59, secondsLeft());
    }

    @Test
    void endOfTheServlet_setsTheTimeoutBack() {
        sendAfter(50, message);
        logins.restore();
        assertEquals(60, timeout);
    }

    @Test
    void sessionWithoutATimeout_andOneThatHasEnded_stayAsTheyAre() {
        timeout = -1;
        sendAfter(50, message);
        assertEquals(-1, timeout);
        timeout = 60;
        isLoggedOut = true;
        sendAfter(50, message);
        assertEquals(60, timeout);
    }
}
