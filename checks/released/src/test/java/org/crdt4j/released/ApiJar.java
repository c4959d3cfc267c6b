// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.nio.ByteBuffer;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** The public API of a module as a small jar: its exported types and what they inherit from, without code and private members. */
final class ApiJar {
    private static final int VISIBLE = Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED;
    private static final String CLASS = ".class";

    private ApiJar() {}

    /** Reads the API of a module from its jar, or from the directory that it was compiled to. */
    static byte[] of(Path module) throws IOException {
        return of(module, exportedPackages(module));
    }

    /** Returns the packages that a module exports to all others. A module without a descriptor exports everything. */
    static List<String> exportedPackages(Path module) throws IOException {
        if (Files.isDirectory(module)) {
            return exportedFrom(module);
        }
        try (FileSystem jar = FileSystems.newFileSystem(module)) {
            return exportedFrom(jar.getPath("/"));
        }
    }

    private static List<String> exportedFrom(Path root) throws IOException {
        Path descriptor = root.resolve("module-info.class");
        if (Files.exists(descriptor)) {
            return ModuleDescriptor.read(ByteBuffer.wrap(Files.readAllBytes(descriptor))).exports().stream()
                    .filter(exported -> !exported.isQualified())
                    .map(ModuleDescriptor.Exports::source)
                    .toList();
        }
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.toString().endsWith(CLASS))
                    .map(file -> root.relativize(file.getParent()).toString().replaceAll("[/\\\\]", "."))
                    .distinct()
                    .toList();
        }
    }

    /** Reads some packages of a module from its jar, or from the directory that it was compiled to. */
    static byte[] of(Path module, List<String> packages) throws IOException {
        if (Files.isDirectory(module)) {
            return ofClassesIn(module, packages);
        }
        try (FileSystem jar = FileSystems.newFileSystem(module)) {
            return ofClassesIn(jar.getPath("/"), packages);
        }
    }

    private static byte[] ofClassesIn(Path root, List<String> packages) throws IOException {
        Deque<ClassReader> types = new ArrayDeque<>();
        for (Path file : exportedClasses(root, packages)) {
            ClassReader type = new ClassReader(Files.readAllBytes(file));
            if (isAccessible(type, root)) {
                types.add(type);
            }
        }
        Map<String, byte[]> api = new TreeMap<>();
        while (!types.isEmpty()) {
            ClassReader type = types.remove();
            if (api.putIfAbsent(type.getClassName(), withoutCode(type)) == null) {
                // A public type offers what it inherits, also from a type that is not public itself.
                for (String parent : parents(type)) {
                    Path file = root.resolve(parent + CLASS);
                    if (Files.exists(file)) {
                        types.add(new ClassReader(Files.readAllBytes(file)));
                    }
                }
            }
        }
        return zip(api);
    }

    private static List<Path> exportedClasses(Path root, List<String> packages) throws IOException {
        Stream<Path> classes = Stream.empty();
        for (String exported : packages) {
            try (Stream<Path> files = Files.list(root.resolve(exported.replace('.', '/')))) {
                classes = Stream.concat(classes, files.toList().stream());
            }
        }
        return classes.filter(file -> file.toString().endsWith(CLASS)).toList();
    }

    /** A type within another one is as hidden as that. */
    private static boolean isAccessible(ClassReader type, Path root) throws IOException {
        String name = type.getClassName();
        int nested = name.lastIndexOf('$');
        return isVisible(type.getAccess())
                && (nested < 0
                        || isAccessible(
                                new ClassReader(Files.readAllBytes(root.resolve(name.substring(0, nested) + CLASS))),
                                root));
    }

    private static List<String> parents(ClassReader type) {
        return Stream.concat(Stream.ofNullable(type.getSuperName()), Stream.of(type.getInterfaces()))
                .toList();
    }

    private static boolean isVisible(int access) {
        return (access & VISIBLE) != 0;
    }

    private static byte[] withoutCode(ClassReader type) {
        ClassWriter writer = new ClassWriter(0);
        ClassVisitor visibleMembers = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                return isVisible(access) ? super.visitMethod(access, name, descriptor, signature, exceptions) : null;
            }

            @Override
            public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
                return isVisible(access) ? super.visitField(access, name, descriptor, signature, value) : null;
            }
        };
        type.accept(visibleMembers, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        return writer.toByteArray();
    }

    static byte[] zip(Map<String, byte[]> classes) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> type : classes.entrySet()) {
                ZipEntry entry = new ZipEntry(type.getKey() + CLASS);
                entry.setTimeLocal(LocalDateTime.of(1980, 1, 1, 0, 0)); // the same API gives the same bytes
                zip.putNextEntry(entry);
                zip.write(type.getValue());
            }
        }
        return bytes.toByteArray();
    }
}
