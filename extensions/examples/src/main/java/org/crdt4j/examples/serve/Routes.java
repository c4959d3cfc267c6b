// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.crdt4j.server.HttpRoutes;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.yjs.endpoint.YEditors;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP routes of {@code crdt serve editors}. All but the health need the secret, and do not exist without one. A document is named by a
 * parameter, because clients and proxies rewrite paths with slashes and dots. Thread-safe.
 */
final class Routes implements HttpRoutes {

    private static final String PREFIX = "doc/";
    private static final String NAME = "name";
    private static final Reply DONE = new Reply(204, Map.of(), new byte[0]);

    private final Spaces spaces;
    private final YEditors editors;
    private final @Nullable Secret secret;
    private final Health health;
    private final Metrics metrics;

    /* by path, then by method */
    private final Map<String, Map<String, Function<Handshake, Reply>>> guarded = Map.of(
            "api/document", Map.of("GET", this::read, "DELETE", this::delete),
            "api/deletions", Map.of("DELETE", this::forgetDeletions),
            "api/access-changed", Map.of("POST", this::accessChanged),
            "metrics", Map.of("GET", this::metrics));

    Routes(
            Spaces spaces,
            YEditors editors,
            @Nullable Secret secret,
            List<Webhook> webhooks,
            BooleanSupplier hasFailedThread) {
        this.spaces = spaces;
        this.editors = editors;
        this.secret = secret;
        health = new Health(spaces);
        metrics = new Metrics(spaces, editors, health, webhooks, hasFailedThread);
        if (editors.reportsChanges()) {
            editors.sampleUnreportedChanges().tryToFetch(); // so that the first request for metrics has figures
        }
    }

    @Override
    public Optional<Reply> answer(String method, Handshake request) {
        if (request.path().isEmpty() || request.path().equals("health")) {
            return Optional.of(health());
        }
        return Optional.ofNullable(guarded.get(request.path())).map(methods -> answer(methods, method, request));
    }

    private Reply health() {
        Health.State state = health.state();
        Reply reply = state.isUp() ? text(200, "The server for editors is up.") : unavailable();
        return with("Age", String.valueOf(state.age().toSeconds()), reply);
    }

    private Reply answer(Map<String, Function<Handshake, Reply>> methods, String method, Handshake request) {
        Function<Handshake, Reply> route = methods.get(method);
        if (secret == null) {
            return text(404, "This route is off, because the server has no secret.");
        } else if (!secret.isIn(request.header("Authorization").orElse(""))) {
            return with("WWW-Authenticate", "Bearer", text(401, "Send the secret as Authorization: Bearer."));
        } else if (route == null) {
            String allowed =
                    String.join(", ", methods.keySet().stream().sorted().toList());
            return with("Allow", allowed, text(405, "This route takes " + allowed + "."));
        }
        try {
            return route.apply(request);
        } catch (IllegalArgumentException invalid) {
            return text(400, "The request is invalid: " + invalid.getMessage() + ".");
        } catch (StoreException | LostChangesException outage) {
            return unavailable();
        } catch (RuntimeException failure) {
            System.getLogger("org.crdt4j.server").log(Level.ERROR, method + " /" + request.path() + " failed", failure);
            return text(500, "The server has failed; its log says why.");
        }
    }

    private Reply read(Handshake request) {
        String format = request.parameter("format").orElse("json");
        if (!format.equals("json") && !format.equals("update")) {
            throw new IllegalArgumentException("the format is json or update");
        }
        String name = nameIn(request);
        Optional<Reply> found = format.equals("update")
                ? editors.stored(name).map(update -> reply(200, "application/octet-stream", update))
                : editors.readStored(
                        name,
                        copy -> reply(200, "application/json", DocumentJson.bytesOf(DocumentJson.fieldsOf(copy))));
        return found.orElseGet(() -> text(404, "There is no such document."));
    }

    /* The whole space goes, so that nothing of the document stays in the database, and the name can get first content again. */
    private Reply delete(Handshake request) {
        spaces.space(PREFIX + nameIn(request)).delete();
        return DONE;
    }

    private Reply forgetDeletions(Handshake request) {
        editors.forgetDeletions(nameIn(request));
        return DONE;
    }

    private Reply accessChanged(Handshake request) {
        request.parameter(NAME).ifPresentOrElse(editors::accessChangedEverywhere, editors::accessChangedEverywhere);
        return DONE;
    }

    private Reply metrics(Handshake unused) {
        return reply(200, Metrics.CONTENT_TYPE, metrics.text().getBytes(StandardCharsets.UTF_8));
    }

    private static String nameIn(Handshake request) {
        return request.parameter(NAME)
                .filter(name -> !name.isEmpty())
                .orElseThrow(() -> new IllegalArgumentException("the parameter name is missing"));
    }

    private static Reply unavailable() {
        return text(503, "The server cannot use its database now.");
    }

    private static Reply text(int status, String line) {
        return reply(status, "text/plain; charset=utf-8", (line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private static Reply reply(int status, String type, byte[] body) {
        return new Reply(
                status,
                Map.of("Content-Type", type, "Cache-Control", "no-store", "X-Content-Type-Options", "nosniff"),
                body);
    }

    private static Reply with(String header, String value, Reply reply) {
        Map<String, String> headers = new HashMap<>(reply.headers());
        headers.put(header, value);
        return new Reply(reply.status(), headers, reply.body());
    }
}
