// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The stored figures of one part, with their origin.
 *
 * @param commit the commit that was measured
 * @param finished the time at which the run ended
 * @param machine its cores, memory and operating system
 * @param jdk the version of the JDK
 * @param versions the versions of crdt4j and of the peers, by their names
 * @param results the entries of {@link Results}
 */
public record Run(
        String commit, String finished, String machine, String jdk, Map<String, String> versions, JsonArray results) {

    /** Reads a stored run. */
    public static Run read(Path file) throws IOException {
        try {
            return new Gson().fromJson(Files.readString(file), Run.class);
        } catch (JsonParseException broken) {
            throw new IOException(file + " is no result of a run: " + broken.getMessage(), broken);
        }
    }

    /** Stores this run, with a line for each figure. */
    public void write(Path file) throws IOException {
        String origin = new Gson().toJson(new Run(commit, finished, machine, jdk, versions, new JsonArray()));
        String lines = results.asList().stream()
                .map(JsonElement::toString)
                .collect(Collectors.joining(",\n", "[\n", "\n]}\n"));
        Files.writeString(file, origin.substring(0, origin.lastIndexOf('[')) + lines);
    }

    /** Returns the versions and the machine, as a page names them. */
    String origin() {
        String libraries = versions.entrySet().stream()
                .map(library -> library.getKey() + " " + library.getValue().replace("-SNAPSHOT", ""))
                .collect(Collectors.joining(", "));
        return libraries + "; JDK " + jdk + "; " + machine;
    }
}
