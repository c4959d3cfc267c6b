// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.documents;

import com.google.gson.Gson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.crdt4j.benchmarks.support.Npm;

/** Loro and Yjs in a process of Node.js, which runs {@code rivals.js} and answers one request at a time. */
final class Rivals implements AutoCloseable {
    private static final String SCRIPT = "rivals.js";

    private final Process node;
    private final Writer requests;
    private final BufferedReader answers;

    /** Installs the libraries into an empty directory, and starts the process. */
    Rivals(Path directory) throws IOException, InterruptedException {
        Npm.install(Rivals.class, SCRIPT, directory);
        node = new ProcessBuilder("node", SCRIPT)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        requests = node.outputWriter(StandardCharsets.UTF_8);
        answers = node.inputReader(StandardCharsets.UTF_8);
    }

    /** Has a library build a document from its edits and save it, and returns the number of bytes. Later jobs use that document. */
    long save(String library, String kind, Object edits) throws IOException {
        return ask(Map.of("library", library, "kind", kind, "edits", edits));
    }

    /** Returns a job on the document that a library has saved last. */
    Work work(String library, String job) {
        return time -> ask(Map.of("library", library, "job", job, "micros", time.toNanos() / 1_000));
    }

    private long ask(Map<String, Object> request) throws IOException {
        requests.write(new Gson().toJson(request) + "\n");
        requests.flush();
        String answer = answers.readLine();
        if (answer == null) {
            throw new IOException(SCRIPT + " has failed for " + request.get("library"));
        }
        return Long.parseLong(answer);
    }

    @Override
    public void close() {
        node.destroy();
    }
}
