// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.everyday;

import com.esotericsoftware.kryo.kryo5.Kryo;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;

/**
 * Packs {@link FirstCalls} with crdt4j and Kryo. The jar of the benchmarks also has all peers, so a JVM needs longer to open it than that
 * of an application.
 */
final class ApplicationJar {
    private static final List<String> PREFIXES =
            List.of("org/crdt4j/", "com/esotericsoftware/kryo/kryo5/", "META-INF/services/org.crdt4j.");

    private ApplicationJar() {}

    static void write(Path jar) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, FirstCalls.class.getName());
        Set<Path> sources = new LinkedHashSet<>();
        for (Class<?> type : List.of(FirstCalls.class, Replica.class, GossipNode.class, Kryo.class)) {
            sources.add(sourceOf(type));
        }
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            for (Path source : sources) {
                if (Files.isDirectory(source)) {
                    copy(source, out);
                } else {
                    try (FileSystem packed = FileSystems.newFileSystem(source)) {
                        copy(packed.getPath("/"), out);
                    }
                }
            }
        }
    }

    private static Path sourceOf(Class<?> type) throws IOException {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IOException("cannot find the classes of " + type.getName(), e);
        }
    }

    private static void copy(Path root, JarOutputStream out) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = root.relativize(file).toString().replace(File.separatorChar, '/');
                if (isNeeded(name)) {
                    out.putNextEntry(new JarEntry(name));
                    out.write(Files.readAllBytes(file));
                }
            }
        }
    }

    private static boolean isNeeded(String name) {
        return name.startsWith("org/crdt4j/benchmarks/")
                ? name.startsWith(FirstCalls.class.getName().replace('.', '/'))
                : PREFIXES.stream().anyMatch(name::startsWith);
    }
}
