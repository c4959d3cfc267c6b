// SPDX-License-Identifier: Apache-2.0
package org.crdt4j;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists the classes of the core for tests that need only reflection, which is much cheaper than an import by ArchUnit. */
public final class CoreClasses {
    private static final Path FOLDER = Path.of("target", "classes");

    private CoreClasses() {}

    /** Returns the public types, including nested ones, without initializing them. */
    public static List<Class<?>> publicTypes() throws IOException, ClassNotFoundException {
        List<Class<?>> types = new ArrayList<>();
        try (Stream<Path> files = Files.walk(FOLDER.resolve("org"))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".class")).toList()) {
                String name = FOLDER.relativize(file).toString().replace(File.separatorChar, '.');
                types.add(Class.forName(name.replaceFirst("\\.class$", ""), false, CoreClasses.class.getClassLoader()));
            }
        }
        types.removeIf(type -> !Modifier.isPublic(type.getModifiers()));
        return types;
    }
}
