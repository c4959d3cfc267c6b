// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.AttributeInfo;
import javassist.bytecode.BadBytecode;
import javassist.bytecode.ClassFile;
import javassist.bytecode.FieldInfo;
import javassist.bytecode.MethodInfo;
import javassist.bytecode.SignatureAttribute;
import javassist.bytecode.SignatureAttribute.ClassSignature;
import javassist.bytecode.SignatureAttribute.MethodSignature;

/** An API for people to review: one sorted line for each type and member, such as {@code org.crdt4j.set.AddWinsSet#size(): int}. */
final class ApiListing {
    private static final Pattern PACKAGE = Pattern.compile("\\b(?:[a-z][a-z0-9]*\\.)+(?=[A-Z])");
    private static final int SHOWN = Modifier.PROTECTED | Modifier.STATIC | Modifier.ABSTRACT | Modifier.FINAL;

    private ApiListing() {}

    /** Lists an {@link ApiJar}. */
    static List<String> of(byte[] api) throws IOException, BadBytecode {
        SortedSet<String> lines = new TreeSet<>();
        try (ZipInputStream jar = new ZipInputStream(new ByteArrayInputStream(api))) {
            while (jar.getNextEntry() != null) {
                ClassFile type = new ClassFile(new DataInputStream(new ByteArrayInputStream(jar.readAllBytes())));
                lines.add(type.getName() + " " + brief(declaration(type)));
                for (FieldInfo field : type.getFields()) {
                    lines.add(type.getName() + "#" + brief(declaration(field)));
                }
                for (MethodInfo method : type.getMethods()) {
                    if ((method.getAccessFlags() & AccessFlag.SYNTHETIC) == 0) {
                        lines.add(type.getName() + "#" + brief(declaration(method)));
                    }
                }
            }
        }
        return List.copyOf(lines);
    }

    private static String brief(String declaration) {
        return PACKAGE.matcher(declaration).replaceAll("").replace(" extends Object", "");
    }

    private static String declaration(ClassFile type) throws BadBytecode {
        String plain = Stream.concat(Stream.of(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .map(parent -> "L" + parent.replace('.', '/') + ";")
                .collect(Collectors.joining());
        ClassSignature signature =
                SignatureAttribute.toClassSignature(generic(type.getAttribute(SignatureAttribute.tag), plain));
        int access = type.getAccessFlags();
        return (Modifier.isPublic(access) ? "" : "hidden ")
                + (type.getAttribute("PermittedSubclasses") == null ? "" : "sealed ")
                + (type.isInterface() ? "interface" : (Modifier.toString(access & SHOWN) + " class").strip())
                + list("<", signature.getParameters(), ">")
                + " extends " + signature.getSuperClass()
                + list(" implements ", signature.getInterfaces(), "");
    }

    private static String declaration(FieldInfo field) throws BadBytecode {
        String signature = generic(field.getAttribute(SignatureAttribute.tag), field.getDescriptor());
        return field.getName() + ": " + SignatureAttribute.toTypeSignature(signature)
                + modifiers(field.getAccessFlags());
    }

    private static String declaration(MethodInfo method) throws BadBytecode {
        MethodSignature signature = SignatureAttribute.toMethodSignature(
                generic(method.getAttribute(SignatureAttribute.tag), method.getDescriptor()));
        var exceptions = method.getExceptionsAttribute();
        return (method.isConstructor() ? "new" : method.getName())
                + "(" + list("", signature.getParameterTypes(), "") + ")"
                + (method.isConstructor() ? "" : ": " + signature.getReturnType())
                + (exceptions == null ? "" : list(" throws ", exceptions.getExceptions(), ""))
                + list(" for <", signature.getTypeParameters(), ">")
                + modifiers(method.getAccessFlags());
    }

    private static String generic(AttributeInfo signature, String erased) {
        return signature instanceof SignatureAttribute present ? present.getSignature() : erased;
    }

    private static String modifiers(int access) {
        return (access & SHOWN) == 0 ? "" : " [" + Modifier.toString(access & SHOWN) + "]";
    }

    private static String list(String before, Object[] items, String after) {
        return items.length == 0
                ? ""
                : Stream.of(items).map(Object::toString).collect(Collectors.joining(", ", before, after));
    }
}
