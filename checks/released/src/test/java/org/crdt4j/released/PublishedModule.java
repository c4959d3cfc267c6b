// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.io.File;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A module with classes that the profile {@code release} publishes.
 *
 * @param sources its own folder of sources, and then any further one
 */
record PublishedModule(String name, List<Path> sources) {
    private static final Path PROJECT = Path.of("..", "..");

    /** Reads those of the library or of the extensions from the POM two folders up, so that a new module cannot be left out. A release builds no module that a profile adds. */
    static List<PublishedModule> all() throws IOException {
        String project = Files.readString(PROJECT.resolve("pom.xml"));
        String withoutProfiles = project.substring(0, project.indexOf("<profiles>"));
        List<PublishedModule> modules = new ArrayList<>();
        for (String directory : find("<module>(.+?)<", withoutProfiles)) {
            Path home = PROJECT.resolve(directory);
            Path sources = home.resolve(
                    Files.isDirectory(home.resolve("src/main/kotlin")) ? "src/main/kotlin" : "src/main/java");
            if (Files.isDirectory(sources)) {
                String pom = Files.readString(home.resolve("pom.xml"));
                List<Path> folders = new ArrayList<>(List.of(sources));
                find("<further.sources>(.+?)<", pom).forEach(further -> folders.add(home.resolve(further)));
                modules.add(new PublishedModule(
                        find("(?s)</parent>.*?<artifactId>(.+?)<", pom).getFirst(), folders));
            }
        }
        return modules;
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** Returns the API of the module on the class path, see {@link ApiJar}. Nothing comes from the sources, which may be newer than its jar. */
    byte[] api() throws IOException, URISyntaxException {
        return ApiJar.of(classes());
    }

    /** Returns whether the module is written in Kotlin. Its files have only functions, so each becomes a class whose name ends in Kt. */
    boolean isKotlin() {
        return sources.getFirst().endsWith("kotlin");
    }

    /** Returns the source files of the exported packages. */
    List<Path> exportedSources() throws IOException, URISyntaxException {
        List<String> exported = ApiJar.exportedPackages(classes());
        List<Path> files = new ArrayList<>();
        for (Path folder : sources) {
            types(folder).stream()
                    .filter(type ->
                            exported.contains(type.getParent().toString().replace(File.separatorChar, '.')))
                    .forEach(type -> files.add(folder.resolve(type)));
        }
        return files;
    }

    private static List<Path> types(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.getFileName().toString().matches("\\w+\\.(java|kt)"))
                    .map(folder::relativize)
                    .toList();
        }
    }

    /** Returns the jar or the directory from which this test has the module's classes. */
    private Path classes() throws IOException, URISyntaxException {
        for (Path type : types(sources.getFirst())) {
            String path = type.toString().replace(File.separatorChar, '/');
            URL file =
                    getClass().getResource("/" + path.replace(".java", ".class").replace(".kt", "Kt.class"));
            if (file != null) {
                return rootOf(file, type.getNameCount());
            }
        }
        throw new AssertionError(name + " is published, so make it a dependency of this module");
    }

    private static Path rootOf(URL file, int levels) throws IOException, URISyntaxException {
        if (file.openConnection() instanceof JarURLConnection jar) {
            return Path.of(jar.getJarFileURL().toURI());
        }
        Path root = Path.of(file.toURI());
        for (int level = 0; level < levels; level++) {
            root = root.getParent();
        }
        return root;
    }

    @Override
    public String toString() {
        return name;
    }
}
