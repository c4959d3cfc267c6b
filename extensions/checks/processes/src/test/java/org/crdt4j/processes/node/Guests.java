// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.crdt4j.spaces.sync.Access;

/** The authenticator and the access rule for the clients that {@link BlockedCallbacks} opens inside a server. Thread-safe. */
final class Guests {
    private static final String PREFIX = "guest";

    private volatile Consumer<String> onLogin = user -> {};
    private volatile BiFunction<String, String, Access> rule = (user, space) -> Access.WRITE;

    static String name(Object suffix) {
        return PREFIX + suffix;
    }

    static boolean isGuest(String user) {
        return user.startsWith(PREFIX);
    }

    String authenticate(String token) {
        onLogin.accept(token);
        return token;
    }

    Access access(String user, String space) {
        return rule.apply(user, space);
    }

    void setOnLogin(Consumer<String> action) {
        onLogin = action;
    }

    void setRule(BiFunction<String, String, Access> newRule) {
        rule = newRule;
    }

    void reset() {
        onLogin = user -> {};
        rule = (user, space) -> Access.WRITE;
    }
}
