// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.crdt4j.released.ReleasedVersion;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The warning of jars from different releases, on class paths as builds and IDEs make them. */
final class MixedJarsTest {
    private static final String CORE_CLASS = Replica.class.getName().replace('.', '/') + ".class";
    private static final String NET_CLASS = GossipNode.class.getName().replace('.', '/') + ".class";
    private static final String CORE_VERSION = "META-INF/maven/org.crdt4j/crdt-core/pom.properties";
    private static final String NET_VERSION = "META-INF/maven/org.crdt4j/crdt-net/pom.properties";
    private static final Map<String, String> NET = Map.of(NET_CLASS, "", NET_VERSION, "version=7.1");

    @TempDir
    Path directory;

    private static Map<String, String> core(String version) {
        return Map.of(CORE_CLASS, "", CORE_VERSION, "version=" + version);
    }

    private Path jar(Map<String, String> files) throws IOException {
        Path jar = Files.createTempFile(directory, "a library", ".jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                out.putNextEntry(new ZipEntry(file.getKey()));
                out.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return jar;
    }

    private Path folder(Map<String, String> files) throws IOException {
        Path folder = Files.createTempDirectory(directory, "classes");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        return folder;
    }

    private static String warningFor(Path... classPath) throws IOException {
        List<URL> entries = new ArrayList<>();
        for (Path entry : classPath) {
            entries.add(entry.toUri().toURL());
        }
        try (CapturedLog log = new CapturedLog();
                URLClassLoader loader = new URLClassLoader(entries.toArray(URL[]::new), null)) {
            MixedJars.check(loader);
            return String.join("\n", log.with("the jars of crdt4j"));
        }
    }

    @Test
    void differentVersions_areNamedWithTheRemedy() throws IOException {
        String warning = warningFor(jar(NET), jar(core("7.0")));
        assertTrue(warning.matches(".*crdt-core=7.0, crdt-net=7.1.*crdt4j-bom"), warning);
    }

    @Test
    @Tag("slow")
    void jarsOfARelease_agree_untilOneIsReplaced() throws IOException {
        List<Path> jars = new ArrayList<>(ReleasedVersion.last().jars());
        assertEquals("", warningFor(jars.toArray(Path[]::new)));
        jars.add(0, jar(NET));
        String warning = warningFor(jars.toArray(Path[]::new));
        assertTrue(warning.contains("crdt-core=") && warning.contains("crdt-net=7.1"), warning);
    }

    @Test
    void jarsWhoseClassesAreNotUsed_doNotCount() throws IOException {
        Path relocated = jar(Map.of("shaded/" + CORE_CLASS, "", CORE_VERSION, "version=6.0"));
        assertEquals("", warningFor(relocated, jar(NET), jar(core("7.1")), jar(core("7.0"))));
    }

    @Test
    void shadedJar_isWarnedOf_onlyIfItWasMadeOfMixedOnes() throws IOException {
        Map<String, String> files = new HashMap<>(NET);
        files.put("META-INF/MANIFEST.MF", "Implementation-Version: 3.0\n");
        files.put(CORE_CLASS, "");
        assertEquals("", warningFor(jar(files)));
        files.putAll(core("7.1"));
        assertEquals("", warningFor(jar(files)));
        files.putAll(core("7.0"));
        assertTrue(warningFor(jar(files)).contains("crdt-core=7.0"));
    }

    @Test
    void folderOfClasses_hasNoVersion() throws IOException {
        assertEquals("", warningFor(jar(NET), folder(core("7.0"))));
        assertEquals("", warningFor(jar(NET), folder(Map.of(CORE_CLASS, "")), jar(core("7.0"))));
    }

    @Test
    void damagedFile_isIgnored() throws IOException {
        assertEquals("", warningFor(jar(NET), jar(core("\\uXYZ"))));
    }
}
