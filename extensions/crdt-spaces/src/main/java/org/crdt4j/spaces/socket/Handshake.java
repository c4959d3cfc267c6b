// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.annotation.InternalApi;
import org.jspecify.annotations.Nullable;

/** The HTTP request that opened a WebSocket: what an application needs to tell who the user is. Immutable. */
public final class Handshake {

    private final String path;
    private final Map<String, String> parameters;
    private final Map<String, String> headers;
    private final @Nullable Principal principal;
    private final Runnable onLoginRead;

    private Handshake(Handshake original, Runnable onLoginRead) {
        this.path = original.path;
        this.parameters = original.parameters;
        this.headers = original.headers;
        this.principal = original.principal;
        this.onLoginRead = onLoginRead;
    }

    private Handshake(String target, Map<String, String> headers, @Nullable Principal principal) {
        int question = target.indexOf('?');
        String rawPath = question < 0 ? target : target.substring(0, question);
        this.path = decode(rawPath.startsWith("/") ? rawPath.substring(1) : rawPath);
        this.parameters = new HashMap<>();
        this.headers = new HashMap<>();
        this.principal = principal;
        this.onLoginRead = () -> {};
        headers.forEach((name, value) -> this.headers.put(name.toLowerCase(Locale.ROOT), value));
        if (question >= 0) {
            for (String pair : target.substring(question + 1).replace('+', ' ').split("&", -1)) {
                String[] parts = pair.split("=", 2);
                parameters.putIfAbsent(decode(parts[0]), parts.length == 2 ? decode(parts[1]) : "");
            }
        }
    }

    /**
     * Creates a handshake, for a web server or a test.
     *
     * @param target the path below the endpoint with the query, as the client has encoded them: {@code /my%20notes?token=abc}
     * @param principal the user, if the web server has authenticated one
     * @throws IllegalArgumentException if the escapes of the target are not UTF-8
     */
    public static Handshake of(String target, Map<String, String> headers, @Nullable Principal principal) {
        return new Handshake(target, headers, principal);
    }

    /** Returns a copy that runs an action whenever its principal, a header or a cookie is read. */
    @InternalApi
    public Handshake onLoginRead(Runnable action) {
        return new Handshake(this, action);
    }

    /** Returns the decoded path below the endpoint, without the leading slash and the query. */
    public String path() {
        return path;
    }

    /** Returns the first value of a parameter of the query, decoded. */
    public Optional<String> parameter(String name) {
        return Optional.ofNullable(parameters.get(name));
    }

    /** Returns a header. The case of the name does not matter. */
    public Optional<String> header(String name) {
        onLoginRead.run();
        return Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT)));
    }

    /** Returns the value of a cookie. */
    public Optional<String> cookie(String name) {
        onLoginRead.run();
        for (String pair : headers.getOrDefault("cookie", "").split(";", -1)) {
            String[] parts = pair.strip().split("=", 2);
            if (parts.length == 2 && parts[0].equals(name)) {
                return Optional.of(parts[1]);
            }
        }
        return Optional.empty();
    }

    /** Returns the user that the web server has authenticated, for example by Spring Security. */
    public Optional<Principal> principal() {
        onLoginRead.run();
        return Optional.ofNullable(principal);
    }

    /** Returns the path alone, because the query and the headers may hold secrets. */
    @Override
    public String toString() {
        return "Handshake[/" + path + "]";
    }

    /** A percent sign that begins no escape stands for itself: browsers leave the one of "100% sure" as it is. */
    private static String decode(String text) {
        byte[] raw = text.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(raw.length);
        int at = 0;
        while (at < raw.length) {
            if (raw[at] == '%'
                    && at + 2 < raw.length
                    && Character.digit(raw[at + 1], 16) >= 0
                    && Character.digit(raw[at + 2], 16) >= 0) {
                bytes.write(Character.digit(raw[at + 1], 16) << 4 | Character.digit(raw[at + 2], 16));
                at += 3;
            } else {
                bytes.write(raw[at++]);
            }
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes.toByteArray()))
                    .toString();
        } catch (CharacterCodingException notText) {
            throw new IllegalArgumentException("the address has escapes that are not UTF-8", notText);
        }
    }
}
