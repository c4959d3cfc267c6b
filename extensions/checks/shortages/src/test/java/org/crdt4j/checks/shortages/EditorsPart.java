// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.YText;
import org.crdt4j.yjs.endpoint.YGrant;
import org.crdt4j.yjs.endpoint.YRequest;

/** A server for editors on PostgreSQL. The elements are the words of one text, and the listener is the hook for changed documents. */
final class EditorsPart implements Part {

    static final String DOCUMENT = "notes";
    static final String GUEST = "guest";

    private final HikariDataSource pool;
    private final Spaces spaces;
    private final YServer server;
    private final AtomicLong heard = new AtomicLong();
    private volatile boolean isGuestRevoked;

    EditorsPart(String name, String url, int port) {
        pool = SpacesPart.pool(url);
        spaces = SpacesPart.open(name, pool);
        server = YServer.builder(spaces)
                .host("127.0.0.1")
                .port(port)
                .access(this::grant)
                .quietPeriod(Duration.ofMillis(200), Duration.ofSeconds(1))
                .onChanged(document -> heard.incrementAndGet())
                .start();
    }

    /* Nobody tells the server of the revocation, so only its own timer can notice it. */
    private YGrant grant(YRequest request) {
        if (!request.token().equals(GUEST)) {
            return YGrant.write(request.token());
        }
        return isGuestRevoked ? YGrant.none() : YGrant.write(GUEST).validFor(Duration.ofSeconds(2));
    }

    static void type(YDocument document, String word) {
        YText text = document.text("text");
        text.insert(text.length(), word + " ");
    }

    static Content wordsOf(YDocument document) {
        return Content.ofWords(document.text("text").value());
    }

    @Override
    public CompletableFuture<?> write(String element) {
        return spaces.space("doc/" + DOCUMENT)
                .confirm(() -> server.document(DOCUMENT).update(document -> type(document, element)));
    }

    @Override
    public Content content() {
        return server.document(DOCUMENT).read(EditorsPart::wordsOf);
    }

    @Override
    public long heard() {
        return heard.get();
    }

    @Override
    public String report() {
        return Reports.of(spaces, spaces.store(), server);
    }

    @Override
    public String figures() {
        return spaces.stats() + " " + server.editors().connected(DOCUMENT);
    }

    @Override
    public Object answer(String command) {
        return switch (command) {
            case "revoke" -> {
                isGuestRevoked = true;
                yield "";
            }
            case "sessions" -> server.editors().sessions(DOCUMENT);
            case "is healthy" -> SpacesPart.isHealthy(spaces);
            default -> Part.super.answer(command);
        };
    }

    @Override
    public void close() {
        try (pool;
                spaces) {
            server.close();
        }
    }
}
