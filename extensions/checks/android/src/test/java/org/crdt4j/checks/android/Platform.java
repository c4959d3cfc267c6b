// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.android;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes what the tools get in place of {@code android.jar}. R8 reads every class that it is given, so these are only the parts of the JDK
 * and of Android that the libraries use.
 */
final class Platform {

    private static final List<String> MODULES = List.of("java.base", "java.logging", "java.sql");
    private static final List<String> PACKAGES = List.of(
            "android/content/res",
            "android/database",
            "android/database/sqlite",
            "android/media",
            "android/net/http",
            "android/net/ssl",
            "android/os",
            "android/security",
            "android/util");

    private Platform() {}

    static void write(Path allOfAndroid, Path jar) throws IOException {
        try (FileSystem android = FileSystems.newFileSystem(allOfAndroid);
                ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (String module : MODULES) {
                Path root = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules", module);
                copy(root, Files.walk(root), out);
            }
            Path root = android.getPath("/");
            for (String name : PACKAGES) {
                copy(root, Files.list(root.resolve(name)), out);
            }
        }
    }

    private static void copy(Path root, Stream<Path> files, ZipOutputStream out) throws IOException {
        try (files) {
            for (Path file : files.filter(
                            each -> each.toString().endsWith(".class") && !each.endsWith("module-info.class"))
                    .toList()) {
                out.putNextEntry(new ZipEntry(root.relativize(file).toString()));
                Files.copy(file, out);
            }
        }
    }
}
