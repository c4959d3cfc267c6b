// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.crdt4j.testing.Repository;

/**
 * A released version of the library beside today's, in one process. Programs of the tests run on its classes, as they would after an
 * upgrade: they may call only what was released, and are talked to through an interface that has types of the JDK alone.
 *
 * <pre>{@code
 * AnyReplica old = ReleasedVersion.last().start(AnyReplica.class, ReplicaProgram.class);
 * AnyReplica today = new ReplicaProgram();
 * }</pre>
 *
 * <p>The checkout has only the jars of the last release. A test that opens the data of a named one needs {@code @Tag("older")}.
 */
public enum ReleasedVersion {
    V0_1_0,
    V0_2_0,
    V0_3_0,
    V0_4_0,
    V0_5_0,
    V0_6_0,
    V0_7_0,
    V0_8_0,
    V0_9_0,
    V0_10_0,
    V1_0_0,
    V1_1_0,
    V1_2_0,
    V1_3_0,
    V1_4_0,
    V2_0_0,
    V3_0_0;

    /* Loading the library takes longer than most tests, so programs with the same interface share its classes. */
    private static final Map<List<?>, Loader> LOADERS = new ConcurrentHashMap<>();

    /** {@return the last release, whose jars are in the checkout, and whose processes have to work beside today's} */
    public static ReleasedVersion last() {
        return values()[values().length - 1];
    }

    /**
     * Returns the releases whose jars write stored data in this build, the oldest first. With {@code -Dcrdt4j.releases=newest}, which is the
     * default of the build, that is only the last one.
     *
     * @param since the first release that has what the test needs
     */
    public static List<ReleasedVersion> live(ReleasedVersion since) {
        List<ReleasedVersion> all = since(since);
        String selected = System.getProperty("crdt4j.releases", "newest");
        return switch (selected) {
            case "all" -> all;
            case "newest" -> List.of(last());
            default -> throw new IllegalArgumentException("crdt4j.releases is all or newest, but not " + selected);
        };
    }

    /** {@return the given release and all later ones} */
    public static List<ReleasedVersion> since(ReleasedVersion first) {
        return Stream.of(values()).filter(release -> release.isAtLeast(first)).toList();
    }

    /**
     * Makes an object of a program that runs on the released classes.
     *
     * @param face what both versions see of it
     * @param program a public class with a public constructor without parameters
     */
    public <T> T start(Class<T> face, Class<? extends T> program) {
        Loader loader = LOADERS.computeIfAbsent(List.of(this, face), key -> new Loader(face, classPath(program)));
        try {
            return face.cast(
                    loader.loadClass(program.getName()).getConstructor().newInstance());
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(program.getName() + " does not run on " + this, failure);
        }
    }

    /** {@return whether this is the given version or a later one} */
    public boolean isAtLeast(ReleasedVersion other) {
        return compareTo(other) >= 0;
    }

    /** {@return the number, such as 0.2.0} */
    @Override
    public String toString() {
        return name().substring(1).replace('_', '.');
    }

    /** {@return the jars of this release} */
    public List<Path> jars() {
        List<Path> jars = new ArrayList<>();
        for (Path folder : folders()) {
            try (Stream<Path> files = Files.list(folder)) {
                files.sorted().forEach(jars::add);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        return jars;
    }

    /** {@return the jar of a module, such as crdt-core} */
    public Path jar(String module) {
        return jars().stream()
                .filter(jar -> jar.endsWith(module + ".jar"))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(this + " has no jar of " + module));
    }

    /* A module's program uses shared test code, and a shared program loads a module's workloads by their names. */
    private URL[] classPath(Class<?> program) {
        List<Path> entries = new ArrayList<>(jars());
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> entry.matches(".*(test-classes.?|-tests\\.jar)"))
                .forEach(entry -> entries.add(Path.of(entry)));
        try {
            List<URL> classes = new ArrayList<>();
            for (Path entry : entries) {
                classes.add(entry.toUri().toURL());
            }
            classes.add(program.getProtectionDomain().getCodeSource().getLocation());
            return classes.toArray(URL[]::new);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private List<Path> folders() {
        List<Path> folders = Stream.of("checks", "extensions/checks", "target")
                .map(parent -> Repository.ROOT.resolve(parent, "released", toString()))
                .filter(Files::isDirectory)
                .toList();
        if (folders.isEmpty()) {
            throw new IllegalStateException("The jars of " + this + " are not in the checkout."
                    + " Run .ci/older-jars, which takes them from git's history."
                    + " A test that always needs them has to have the tag \"older\".");
        }
        return folders;
    }

    /** Never falls back to today's classes, except for the interface. */
    private static final class Loader extends URLClassLoader {
        static {
            registerAsParallelCapable();
        }

        private final Class<?> face;

        Loader(Class<?> face, URL[] classes) {
            super(classes, ReleasedVersion.class.getClassLoader());
            this.face = face;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("org.crdt4j.") || name.equals(face.getName())) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? findClass(name) : loaded;
            }
        }
    }
}
