// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.crdt4j.annotation.InternalApi;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Finds what is {@link InternalApi} in today's class files. Types have their names in class files, such as {@code org/crdt4j/set/Shelf}. */
final class Internals {
    private static final String ANNOTATION = Type.getDescriptor(InternalApi.class);
    private static final String THE_TYPE = "";

    /* For each type: its annotated members, its own or inherited, and THE_TYPE if it is annotated itself. */
    private final Map<String, Set<String>> annotated = new HashMap<>();

    /** Returns whether the type or one that encloses it is annotated. */
    boolean hasType(String type) {
        int nested = type.lastIndexOf('$');
        return annotatedIn(type).contains(THE_TYPE) || (nested >= 0 && hasType(type.substring(0, nested)));
    }

    /** Returns whether the field or method is annotated, or overrides a method that is. */
    boolean hasMember(String type, String name, String descriptor) {
        return annotatedIn(type).contains(member(name, descriptor));
    }

    /** An override may have another return type, so that is no part of the key. */
    private static String member(String name, String descriptor) {
        return name + descriptor.substring(0, descriptor.indexOf(')') + 1);
    }

    private Set<String> annotatedIn(String type) {
        Set<String> known = annotated.get(type);
        if (known == null) {
            known = type.startsWith("org/crdt4j/") ? read(type) : Set.of();
            annotated.put(type, known);
        }
        return known;
    }

    private Set<String> read(String name) {
        try (InputStream file = Internals.class.getResourceAsStream("/" + name + ".class")) {
            ClassReader type = new ClassReader(file);
            Set<String> members = new HashSet<>();
            Stream.concat(Stream.of(type.getSuperName()), Stream.of(type.getInterfaces()))
                    .flatMap(parent -> annotatedIn(parent).stream())
                    .filter(member -> member.contains("(") && !member.startsWith("<init>"))
                    .forEach(members::add);
            type.accept(new Collector(members), ClassReader.SKIP_DEBUG);
            return members;
        } catch (IOException failure) {
            throw new UncheckedIOException(name, failure);
        }
    }

    private static final class Collector extends ClassVisitor {
        private final Set<String> members;

        Collector(Set<String> members) {
            super(Opcodes.ASM9);
            this.members = members;
        }

        private AnnotationVisitor note(String annotation, String member) {
            if (annotation.equals(ANNOTATION)) {
                members.add(member);
            }
            return new AnnotationVisitor(Opcodes.ASM9) {};
        }

        @Override
        public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
            return note(annotation, THE_TYPE);
        }

        @Override
        public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
            return new FieldVisitor(Opcodes.ASM9) {
                @Override
                public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                    return note(annotation, member(name, descriptor));
                }
            };
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            String method = member(name, descriptor);
            return new MethodVisitor(Opcodes.ASM9) {
                @Override
                public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                    return note(annotation, method);
                }

                /* An override with other parameter types is what the compiler's bridge method calls. */
                @Override
                public void visitMethodInsn(int opcode, String owner, String called, String its, boolean onInterface) {
                    if ((access & Opcodes.ACC_BRIDGE) != 0 && members.contains(method)) {
                        members.add(member(called, its));
                    }
                }
            };
        }
    }
}
