// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.ways;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Loads the last release of the library, next to the current version in the same process. */
public final class ReleasedClasses extends URLClassLoader {

    private static final Path RELEASES = Path.of("checks", "released");

    private final Class<?> shared;

    private ReleasedClasses(URL[] classes, Class<?> shared) {
        super(classes, ReleasedClasses.class.getClassLoader());
        this.shared = shared;
    }

    /**
     * Loads a program with the classes of the last release.
     *
     * @param shared the interface of the program, which uses only types of the JDK
     * @param program a class that calls only methods of that release
     */
    public static <T> Class<? extends T> load(Class<T> shared, Class<? extends T> program)
            throws IOException, ReflectiveOperationException {
        List<URL> classes = new ArrayList<>();
        try (Stream<Path> jars = Files.list(folder())) {
            for (Path jar :
                    jars.filter(file -> file.toString().endsWith(".jar")).toList()) {
                classes.add(jar.toUri().toURL());
            }
        }
        classes.add(program.getProtectionDomain().getCodeSource().getLocation());
        // Stays open while the program is in use, since it loads classes on demand.
        ReleasedClasses loader = new ReleasedClasses(classes.toArray(URL[]::new), shared);
        return loader.loadClass(program.getName()).asSubclass(shared);
    }

    /* The checkout has the jars of the last release in a folder that is named like its version. */
    private static Path folder() throws IOException {
        // Benchmarks run in the root of the checkout, tests in a module.
        Path releases = Files.isDirectory(RELEASES) ? RELEASES : Path.of("..").resolve(RELEASES);
        try (Stream<Path> entries = Files.list(releases)) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> name.matches("\\d+\\.\\d+\\.\\d+"))
                    .max(Comparator.comparing(ModuleDescriptor.Version::parse))
                    .map(releases::resolve)
                    .orElseThrow(() -> new IOException(releases + " has no folder with the jars of a release"));
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("org.crdt4j.") || name.equals(shared.getName())) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }
}
