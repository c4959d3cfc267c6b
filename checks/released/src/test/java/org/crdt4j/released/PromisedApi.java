// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** The part of an {@link ApiJar} that the next release promises: all that is not {@code @InternalApi}. */
final class PromisedApi {
    private PromisedApi() {}

    static byte[] of(byte[] api) throws IOException {
        Internals internals = new Internals();
        Map<String, ClassReader> types = read(api);
        // A public class offers what it inherits, also from an internal superclass.
        Set<String> promised = new HashSet<>();
        types.keySet().stream().filter(name -> !internals.hasType(name)).forEach(name -> {
            for (String kept = name;
                    types.containsKey(kept);
                    kept = types.get(kept).getSuperName()) {
                promised.add(kept);
            }
        });
        Map<String, byte[]> classes = new TreeMap<>();
        for (String name : promised) {
            ClassWriter writer = new ClassWriter(0);
            types.get(name).accept(new WithoutInternals(writer, internals), 0);
            classes.put(name, writer.toByteArray());
        }
        return ApiJar.zip(classes);
    }

    static Map<String, ClassReader> read(byte[] api) throws IOException {
        Map<String, ClassReader> types = new TreeMap<>();
        try (ZipInputStream jar = new ZipInputStream(new ByteArrayInputStream(api))) {
            while (jar.getNextEntry() != null) {
                ClassReader type = new ClassReader(jar.readAllBytes());
                types.put(type.getClassName(), type);
            }
        }
        return types;
    }

    private static final class WithoutInternals extends ClassVisitor {
        private final Internals internals;
        private String type = "";
        private boolean isSealed;

        WithoutInternals(ClassVisitor next, Internals internals) {
            super(Opcodes.ASM9, next);
            this.internals = internals;
        }

        @Override
        public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
            type = name;
            String[] kept = Stream.of(interfaces)
                    .filter(candidate -> !internals.hasType(candidate))
                    .toArray(String[]::new);
            String generic = signature == null ? null : withoutInternalInterfaces(signature, interfaces);
            super.visit(version, access, name, generic, parent, kept);
        }

        /** A signature is the type parameters, the superclass and the interfaces. Each parent ends with a semicolon. */
        private String withoutInternalInterfaces(String signature, String[] interfaces) {
            StringBuilder kept = new StringBuilder();
            int parent = 0;
            int depth = 0;
            int start = 0;
            for (int at = 0; at < signature.length(); at++) {
                char next = signature.charAt(at);
                depth += next == '<' ? 1 : next == '>' ? -1 : 0;
                if (next == ';' && depth == 0) {
                    if (parent == 0 || !internals.hasType(interfaces[parent - 1])) {
                        kept.append(signature, start, at + 1);
                    }
                    parent++;
                    start = at + 1;
                }
            }
            return kept.toString();
        }

        @Override
        public void visitPermittedSubclass(String subclass) {
            isSealed = true;
            super.visitPermittedSubclass(subclass);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            boolean usersImplementIt = (access & Opcodes.ACC_ABSTRACT) != 0 && !isSealed;
            return internals.hasMember(type, name, descriptor) && !usersImplementIt
                    ? null
                    : super.visitMethod(access, name, descriptor, signature, exceptions);
        }

        @Override
        public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
            return internals.hasMember(type, name, descriptor)
                    ? null
                    : super.visitField(access, name, descriptor, signature, value);
        }
    }
}
