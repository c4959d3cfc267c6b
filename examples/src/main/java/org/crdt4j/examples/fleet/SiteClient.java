// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.fleet;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.examples.process.LineChannel;

/**
 * The client of a {@link SiteServer}, over a line channel. {@code ask} sends a request and {@link #answer} receives the answer, so all
 * sites can work at the same time.
 */
final class SiteClient implements AutoCloseable {

    /* Sites answer within milliseconds; after minutes, a site hangs. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final String label;
    private final LineChannel channel;

    SiteClient(String label, LineChannel channel) {
        this.label = label;
        this.channel = channel;
    }

    String label() {
        return label;
    }

    /** Sends a request; must be followed by exactly one call of {@link #answer}. */
    void ask(String command, List<String> fields) throws IOException {
        List<String> words = new ArrayList<>(fields.size() + 1);
        words.add(command);
        words.addAll(fields);
        channel.send(String.join("\t", words));
    }

    /** Returns the fields of the answer to the oldest open request. */
    List<String> answer() throws IOException {
        while (true) {
            List<String> words = List.of(channel.receive(TIMEOUT).split("\t", -1));
            List<String> fields = words.subList(1, words.size());
            if (words.get(0).equals(SiteServer.DONE)) {
                return fields;
            }
            if (words.get(0).equals(SiteServer.FAILED)) {
                throw new IOException("site " + label + " failed: " + String.join(" ", fields));
            }
            // Skip other lines: the JVM prints some, for instance when a recording starts.
        }
    }

    List<String> call(String command, List<String> fields) throws IOException {
        ask(command, fields);
        return answer();
    }

    void kill() {
        channel.kill();
    }

    @Override
    public void close() {
        channel.close();
    }
}
