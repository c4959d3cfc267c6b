// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket.link;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a page is from. Browsers and desktop applications send hosts that {@link java.net.URI} refuses, as in {@code http://my_app},
 * {@code app://.} and {@code file://}.
 *
 * @param host in lower case; empty if the scheme has none
 */
record Origin(String scheme, String host, int port) {

    private static final Pattern FORM = Pattern.compile(
            "([a-z][a-z0-9+.-]*)://([a-z0-9._~-]*|\\[[a-z0-9:.%_]+\\])(?::([0-9]{1,9})?)?/?(?:[?#].*)?");

    private static final Set<String> WEB = Set.of("http", "https");
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

    /** Returns null if the text is no origin, as is the word "null" that any page can send from a sandboxed frame. */
    static @Nullable Origin parse(String text) {
        Matcher parts = FORM.matcher(text.toLowerCase(Locale.ROOT));
        if (!parts.matches() || (parts.group(2).isEmpty() && WEB.contains(parts.group(1)))) {
            return null;
        }
        String scheme = parts.group(1);
        int port = parts.group(3) != null ? Integer.parseInt(parts.group(3)) : scheme.equals("https") ? 443 : 80;
        return new Origin(scheme, parts.group(2), port);
    }

    /** Returns whether the host is the user's own machine. RFC 6761 reserves all names below {@code localhost} for that. */
    boolean isLoopback() {
        return LOOPBACK.contains(host) || host.endsWith(".localhost");
    }

    boolean isAt(@Nullable Origin server) {
        return server != null && !host.isEmpty() && host.equals(server.host) && port == server.port;
    }

    @Override
    public String toString() {
        return scheme + "://" + (host.isEmpty() ? "" : host + ":" + port);
    }
}
