// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.page;

import com.sun.net.httpserver.HttpExchange;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Recognises requests of pages that were served from this machine. A browser here may also have foreign pages open. */
public final class Loopback {

    private static final Set<String> HOSTS = Set.of("127.0.0.1", "localhost", "[::1]");
    private static final String HTTP = "http://";

    private Loopback() {}

    /**
     * Returns whether a request comes from a page of this machine. This prevents DNS rebinding: a foreign page whose host name resolves to
     * this address sends that name in Host and Origin.
     */
    public static boolean isLocal(HttpExchange exchange) {
        String origin = exchange.getRequestHeaders().getFirst("Origin");
        return isHost(exchange.getRequestHeaders().getFirst("Host")) && (origin == null || isOrigin(origin));
    }

    /** {@return whether the header Origin names a page of this machine} */
    private static boolean isOrigin(@Nullable String origin) {
        return origin != null && origin.startsWith(HTTP) && isHost(origin.substring(HTTP.length()));
    }

    private static boolean isHost(@Nullable String host) {
        return host != null && HOSTS.contains(host.replaceFirst(":\\d+$", ""));
    }
}
