// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Properties;

/**
 * A library or a program whose version is stored with the figures.
 *
 * @param name its name on the pages
 * @param version finds the version that would be measured now
 */
public record Peer(String name, Version version) {

    /** Finds a version. */
    @FunctionalInterface
    public interface Version {
        /** Returns the version, or throws an exception if the peer is missing. */
        String find() throws IOException;
    }

    /** Returns a dependency whose version Maven has written into {@code versions.properties} in the package of a class. */
    public static Peer maven(String name, Class<?> owner) {
        return new Peer(name, () -> {
            try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream("versions.properties"))) {
                Properties versions = new Properties();
                versions.load(in);
                return Objects.requireNonNull(versions.getProperty(name), name);
            }
        });
    }

    /** Returns a dependency of the {@code package.json} in the package of a class. */
    public static Peer npm(String name, Class<?> owner, String dependency) {
        return new Peer(name, () -> {
            try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream("package.json"))) {
                JsonElement json = JsonParser.parseString(new String(in.readAllBytes(), StandardCharsets.UTF_8));
                return json.getAsJsonObject()
                        .getAsJsonObject("dependencies")
                        .get(dependency)
                        .getAsString();
            }
        });
    }
}
