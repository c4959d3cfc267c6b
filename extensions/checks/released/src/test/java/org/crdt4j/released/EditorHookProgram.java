// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.endpoint.YEditors;
import org.crdt4j.yjs.endpoint.YGrant;

/**
 * Leaves the hook {@code onChanged} of editors, which is a follower too, with calls that are done, failed and waiting for the quiet period. With the jars
 * of 0.4.0 it wrote {@code 0.4.0-editor-hook.zip}; it was started like {@link DevicesProgram}, with the path of the SQLite file.
 */
final class EditorHookProgram {
    private static final byte[] SYNC_UPDATE = {0, 2};

    private EditorHookProgram() {}

    static Spaces openSpaces(Path file) {
        return Spaces.builder("server").store(JdbcStore.file(file)).open();
    }

    /** The editor of a document is the user {@code editor of NAME}. */
    static YEditors.Builder editors(Spaces spaces, Duration quiet) {
        return YEditors.builder(spaces)
                .access(request -> YGrant.write("editor of " + request.document()))
                .quietPeriod(quiet, quiet);
    }

    public static void main(String[] arguments) {
        try (Spaces spaces = openSpaces(Path.of(arguments[0]))) {
            Set<String> called = ConcurrentHashMap.newKeySet();
            try (YEditors editors = editors(spaces, Duration.ofMillis(100))
                    .onChanged(changed -> {
                        called.add(changed.name());
                        if (changed.name().equals("failed")) {
                            throw new IllegalStateException("the hook fails for this document");
                        }
                    })
                    .build()) {
                type(editors, "done");
                type(editors, "failed");
                Waiting.untilEqual(Set.of("done", "failed"), () -> called);
            }
            try (YEditors editors = editors(spaces, Duration.ofHours(1))
                    .onChanged(changed -> {
                        throw new IllegalStateException("the hook fails for this document");
                    })
                    .build()) {
                type(editors, "waiting");
            }
        }
    }

    /** Sends one update as a page with y-websocket does. The update is so short that its length takes one byte. */
    private static void type(YEditors editors, String name) {
        String text = "Text of " + name;
        YDocument page = new YDocument(1);
        page.text("body").insert(0, text);
        byte[] update = page.encode();
        SocketSession session = editors.open(Handshake.of(name, Map.of(), null), new IgnoredAnswers());
        session.receive(ByteBuffer.allocate(SYNC_UPDATE.length + 1 + update.length)
                .put(SYNC_UPDATE)
                .put((byte) update.length)
                .put(update)
                .array());
        Waiting.untilEqual(
                text,
                () -> editors.document(name)
                        .read(document -> document.text("body").value()));
        session.closed();
    }

    private static final class IgnoredAnswers implements SocketConnection {
        @Override
        public void send(byte[] message) {}

        @Override
        public long queuedBytes() {
            return 0;
        }

        @Override
        public void close(int code, String reason) {}
    }
}
