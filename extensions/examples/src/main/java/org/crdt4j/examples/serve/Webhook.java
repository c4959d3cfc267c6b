// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import java.lang.System.Logger.Level;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.endpoint.YChangedDocument;

/** Sends one kind of event to the application as a signed POST. A failure is thrown, and the editors then repeat the call. Thread-safe. */
final class Webhook {

    static final String FIRST_CONTENT = "first-content";
    static final String CHANGED = "changed";
    static final String SIGNATURE = "X-Crdt4j-Signature";

    final String event;
    final LongAdder successes = new LongAdder();
    final LongAdder failures = new LongAdder();

    private final ApplicationUrl url;
    private final Secret secret;

    Webhook(String event, ApplicationUrl url, Secret secret) {
        this.event = event;
        this.url = url;
        this.secret = secret;
    }

    /** Asks for the content of a new document. A 404 is a failure too: it may come from a wrong URL, and the document must not start empty. */
    void askForContent(String name, YDocument draft) {
        post(name, Map.of(), answer -> {
            String type = answer.headers().firstValue("Content-Type").orElse("").toLowerCase(Locale.ROOT);
            if (answer.statusCode() == 200 && type.startsWith("application/json")) {
                DocumentJson.write(answer.body(), draft);
            } else if (answer.statusCode() == 200 && type.startsWith("application/octet-stream")) {
                applyWhole(name, answer.body(), draft);
            } else if (answer.statusCode() == 200) {
                throw new IllegalStateException(
                        "the first content must be application/json or application/octet-stream");
            } else if (answer.statusCode() != 204) {
                throw url.unexpected(answer);
            }
        });
    }

    /*
     * A whole document may have edits that wait for a missing one, as they did at its server. Like Yjs, a document would read version 2 of
     * the format as an empty update, and ignore the rest.
     */
    static void applyWhole(String name, byte[] update, YDocument draft) {
        if (update.length > 2 && update[0] == 0 && update[1] == 0) {
            throw new IllegalStateException("the first content must be a whole document from Y.encodeStateAsUpdate");
        }
        draft.apply(update);
        if (draft.isWaiting()) {
            System.getLogger("org.crdt4j.server")
                    .log(
                            Level.WARNING,
                            () -> "the first content of the document '" + name
                                    + "' has edits that stay invisible, because they depend on missing ones. If content is"
                                    + " missing, answer with the whole document from Y.encodeStateAsUpdate, and delete this one");
        }
    }

    void report(YChangedDocument changed) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("version", changed.version());
        details.put("deleted", changed.isDeleted());
        details.put("edited", changed.isEdited());
        details.put("authors", changed.authors());
        details.put("content", DocumentJson.fieldsOf(changed.content()));
        post(changed.name(), details, answer -> {
            if (answer.statusCode() / 100 != 2) {
                throw url.unexpected(answer);
            }
        });
    }

    /* The time is signed with the rest, so that a receiver can refuse a request that was recorded and is sent again. */
    private void post(String document, Map<String, Object> details, Consumer<HttpResponse<byte[]>> reader) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("event", event);
        fields.put("time", Instant.now().toEpochMilli());
        fields.put("document", document);
        fields.putAll(details);
        try {
            byte[] body = DocumentJson.bytesOf(fields);
            reader.accept(url.send(HttpRequest.newBuilder(url.uri())
                    .header("Content-Type", "application/json")
                    .header(SIGNATURE, secret.signatureOf(body))
                    .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                    .build()));
            successes.increment();
        } catch (RuntimeException failure) {
            failures.increment();
            throw failure;
        }
    }

    /** Lets the running calls fail, so that the process can end and another repeats them. */
    void cancel() {
        url.cancel();
    }
}
