// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket.link;

import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.socket.Handshake;
import org.jspecify.annotations.Nullable;

/**
 * The pages that may open a WebSocket. Browsers let any page connect anywhere, with the user's cookies, and only say where it is from.
 * Clients that are no browsers name no origin, and pass.
 */
public final class Origins {

    private static final String ANY = "*";

    private static final int LOGGED_PAGES = 100;
    private static final int LONGEST_LOGGED_PAGE = 300;

    private final boolean allowsAny;
    private final Set<Origin> listed = new HashSet<>();
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /** Takes origins such as {@code https://app.example.com} and {@code file://}, or {@code *}. */
    public Origins(Collection<String> origins) {
        allowsAny = origins.contains(ANY);
        for (String text : origins) {
            Origin origin = Origin.parse(text);
            if (origin != null) {
                listed.add(origin);
            } else if (!text.equals(ANY)) {
                throw new IllegalArgumentException(
                        "an origin is a scheme, a host and perhaps a port, such as https://app.example.com: " + text);
            }
        }
    }

    /** Returns whether the page is listed, or it and the address that it asks for are both on the user's own machine. */
    public boolean allow(Handshake handshake) {
        if (allowsAny || !handshake.header("Origin").isPresent()) {
            return true;
        }
        Origin page = page(handshake);
        if (page == null) {
            return false;
        }
        Origin server = server(page, handshake);
        return listed.contains(page) || (server != null && page.isLoopback() && server.isLoopback());
    }

    /**
     * Returns whether the page comes from the host and port that it connects to. A proxy may have replaced the header {@code Host}. Its header
     * {@code X-Forwarded-Host} can be trusted here, since a page cannot add headers to the request for a WebSocket.
     *
     * @param server the scheme, host and port of the request, as the web server has determined them
     */
    public static boolean isOwnPage(Handshake handshake, String server) {
        Origin page = page(handshake);
        if (page == null) {
            return false;
        }
        String forwarded = handshake.header("X-Forwarded-Host").orElse("").split(",", -1)[0];
        return page.isAt(Origin.parse(server))
                || page.isAt(server(page, handshake))
                || page.isAt(Origin.parse(page.scheme() + "://" + forwarded.trim()));
    }

    /** Logs that a page was refused, since a browser does not show the reason. Browsers try again and again, so each page is logged once. */
    public void logRefusal(Handshake handshake) {
        String name = nameOfPage(handshake);
        if (logged.size() < LOGGED_PAGES && logged.add(name)) {
            Links.LOG.log(Level.WARNING, "a page from " + name + " may not connect: it is not among the origins");
        }
    }

    private static String nameOfPage(Handshake handshake) {
        Origin page = page(handshake);
        if (page != null && page.toString().length() <= LONGEST_LOGGED_PAGE) {
            return page.toString();
        }
        return handshake.header("Origin").orElse("").equals("null")
                ? "a file or a sandboxed frame, whose origin is 'null',"
                : "an unknown origin";
    }

    private static @Nullable Origin page(Handshake handshake) {
        return Origin.parse(handshake.header("Origin").orElse(""));
    }

    private static @Nullable Origin server(Origin page, Handshake handshake) {
        return Origin.parse(page.scheme() + "://" + handshake.header("Host").orElse(""));
    }

    /**
     * Where a page is from. Browsers and desktop applications send hosts that {@link java.net.URI} refuses, as in {@code http://my_app},
     * {@code app://.} and {@code file://}.
     *
     * @param host in lower case; empty if the scheme has none
     */
    private record Origin(String scheme, String host, int port) {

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
}
