// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket.link;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.socket.Handshake;
import org.jspecify.annotations.Nullable;

/**
 * The pages that may open a WebSocket. Browsers let any page connect anywhere, with the user's cookies, and only say where it is from.
 * Clients that are no browsers name no origin, and pass.
 */
public final class Origins {

    private static final String ANY = "*";
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

    private static final int LOGGED_PAGES = 100;
    private static final int LONGEST_LOGGED_PAGE = 300;

    private final Set<String> listed = new HashSet<>();
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /** Takes origins such as {@code https://app.example.com}, or {@code *}. */
    public Origins(Collection<String> origins) {
        for (String origin : origins) {
            URI uri = parse(origin);
            if (uri == null && !origin.equals(ANY)) {
                throw new IllegalArgumentException(
                        "an origin is a scheme, a host and perhaps a port, such as https://app.example.com: " + origin);
            }
            listed.add(uri == null ? ANY : uri.getScheme() + "://" + authority(uri));
        }
    }

    /** Returns whether the page is listed, or it and the address that it asks for are both on the user's own machine. */
    public boolean allow(Handshake handshake) {
        String origin = handshake.header("Origin").orElse(null);
        if (origin == null || listed.contains(ANY)) {
            return true;
        }
        URI page = parse(origin);
        if (page == null) {
            return false;
        }
        URI server = server(page, handshake);
        return listed.contains(page.getScheme() + "://" + authority(page))
                || (server != null && LOOPBACK.contains(page.getHost()) && LOOPBACK.contains(server.getHost()));
    }

    /**
     * Returns whether the page comes from the host and port that it connects to. A proxy may have replaced the header {@code Host}. Its header
     * {@code X-Forwarded-Host} can be trusted here, since a page cannot add headers to the request for a WebSocket.
     *
     * @param server the scheme, host and port of the request, as the web server has determined them
     */
    public static boolean isOwnPage(Handshake handshake, String server) {
        URI page = parse(handshake.header("Origin").orElse(""));
        if (page == null) {
            return false;
        }
        String forwarded = handshake.header("X-Forwarded-Host").orElse("").split(",", -1)[0];
        return isAt(page, parse(server))
                || isAt(page, server(page, handshake))
                || isAt(page, parse(page.getScheme() + "://" + forwarded.trim()));
    }

    private static boolean isAt(URI page, @Nullable URI server) {
        return server != null && authority(page).equals(authority(server));
    }

    /** Logs that a page was refused, since a browser does not show the reason. Browsers try again and again, so each page is logged once. */
    public void logRefusal(Handshake handshake) {
        URI page = parse(handshake.header("Origin").orElse(""));
        String name = page == null || page.getHost().length() + page.getScheme().length() > LONGEST_LOGGED_PAGE
                ? "an unknown origin"
                : page.getScheme() + "://" + authority(page);
        if (logged.size() < LOGGED_PAGES && logged.add(name)) {
            Links.LOG.log(Level.WARNING, "a page from " + name + " may not connect: it is not among the origins");
        }
    }

    private static @Nullable URI server(URI page, Handshake handshake) {
        return parse(page.getScheme() + "://" + handshake.header("Host").orElse(""));
    }

    private static String authority(URI uri) {
        int usual = uri.getScheme().equals("https") ? 443 : 80;
        return uri.getHost() + ":" + (uri.getPort() < 0 ? usual : uri.getPort());
    }

    private static @Nullable URI parse(String origin) {
        try {
            URI uri = new URI(origin.toLowerCase(Locale.ROOT));
            boolean bare = uri.getScheme() != null
                    && uri.getHost() != null
                    && uri.getUserInfo() == null
                    && uri.getRawPath().length() <= 1;
            return bare ? uri : null;
        } catch (URISyntaxException noOrigin) {
            return null;
        }
    }
}
