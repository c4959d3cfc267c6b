// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.android;

import static org.junit.Assert.assertNull;

import com.googlecode.d2j.dex.Dex2Asm;
import com.googlecode.d2j.node.DexAnnotationNode;
import com.googlecode.d2j.node.DexClassNode;
import com.googlecode.d2j.node.DexFileNode;
import com.googlecode.d2j.node.DexMethodNode;
import com.googlecode.d2j.reader.DexFileReader;
import com.googlecode.dex2jar.ir.IrMethod;
import com.googlecode.dex2jar.ir.ts.Transformer;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicVerifier;

/**
 * The dex file that R8 has written. A JVM cannot run it, and the class files that R8 can write instead are invalid, so dex2jar translates
 * it. The result has the classes, members, names and annotations of the dex file, and its fields are in the order of that file.
 */
final class Dex {

    private final byte[] bytes;

    Dex(Path archive) throws IOException {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            assertNull("the app has a second dex file", zip.getEntry("classes2.dex"));
            bytes = zip.getInputStream(zip.getEntry("classes.dex")).readAllBytes();
        }
    }

    int size() {
        return bytes.length;
    }

    /** Writes the classes, which may use the JDK and the given library. They run only on a JVM that does not verify them. */
    void translate(Path jar, Path library) throws IOException {
        DexFileNode dex = new DexFileNode();
        new DexFileReader(bytes).accept(dex, DexFileReader.SKIP_DEBUG);
        Map<String, ClassWriter> classes = new HashMap<>();
        new Translator().convertDex(dex, name -> classes.computeIfAbsent(name, absent -> new ClassWriter(0)));
        Map<String, Boolean> interfaces = new HashMap<>();
        dex.clzs.forEach(type -> interfaces.put(nameOf(type), (type.access & Opcodes.ACC_INTERFACE) != 0));
        URL[] urls = {library.toUri().toURL()};
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)));
                URLClassLoader others = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader())) {
            for (DexClassNode original : dex.clzs) {
                ClassNode type = new ClassNode();
                new ClassReader(classes.get(nameOf(original)).toByteArray()).accept(type, 0);
                for (MethodNode method : type.methods) {
                    addParameterNames(method, original);
                    markCallsOfInterfaces(method, interfaces, others);
                    verifyAndSetSizes(method, type);
                }
                ClassWriter writer = new ClassWriter(0);
                type.accept(writer);
                out.putNextEntry(new ZipEntry(type.name + ".class"));
                out.write(writer.toByteArray());
            }
        }
    }

    /**
     * Runs only the passes of dex2jar that a class file needs. R8 removes constructors and calls that of a superclass on the new object,
     * and the pass that merges these two instructions would create an object of the superclass.
     */
    private static final class Translator extends Dex2Asm {
        @Override
        public void optimize(IrMethod method) {
            List<Transformer> tidying = List.of(T_DEAD_CODE, T_REMOVE_LOCAL, T_REMOVE_CONST);
            List<Transformer> passes = new ArrayList<>(List.of(T_CLEAN_LABEL));
            passes.addAll(tidying);
            passes.addAll(List.of(T_ZERO, T_NPE, T_VOID_INVOKE));
            passes.addAll(tidying);
            passes.addAll(List.of(T_TYPE, T_UNSSA, T_IR_2_J_REG_ASSIGN, T_TRIM_EX));
            passes.forEach(pass -> pass.transform(method));
        }
    }

    private static String nameOf(DexClassNode type) {
        return Type.getType(type.className).getInternalName();
    }

    /* Code that takes a number for a reference would crash the JVM, and only when the garbage collector meets it. */
    private static void verifyAndSetSizes(MethodNode method, ClassNode type) {
        try {
            var unused = new Analyzer<>(new BasicVerifier()).analyzeAndComputeMaxs(type.name, method);
        } catch (AnalyzerException invalid) {
            throw new AssertionError(
                    "dex2jar has mistranslated " + type.name + "." + method.name + method.desc, invalid);
        }
    }

    /* dex2jar leaves them out. They give the order of a record's components. */
    private static void addParameterNames(MethodNode method, DexClassNode type) {
        for (DexMethodNode original : orEmpty(type.methods)) {
            if (original.method.getName().equals(method.name)
                    && original.method.getDesc().equals(method.desc)) {
                for (DexAnnotationNode annotation : orEmpty(original.anns)) {
                    if (annotation.type.equals("Ldalvik/annotation/MethodParameters;")) {
                        Object[] names = valuesOf(annotation, "names");
                        Object[] flags = valuesOf(annotation, "accessFlags");
                        method.parameters = null;
                        for (int index = 0; index < names.length; index++) {
                            method.visitParameter((String) names[index], (Integer) flags[index]);
                        }
                    }
                }
            }
        }
    }

    private static <T> List<T> orEmpty(List<T> list) {
        return Objects.requireNonNullElse(list, List.of());
    }

    private static Object[] valuesOf(DexAnnotationNode annotation, String name) {
        return annotation.items.stream()
                .filter(item -> item.name.equals(name))
                .map(item -> (Object[]) item.value)
                .findFirst()
                .orElseThrow();
    }

    /* A class file has to say that a static or a super method belongs to an interface, and a dex file does not. */
    private static void markCallsOfInterfaces(MethodNode method, Map<String, Boolean> interfaces, ClassLoader others) {
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof MethodInsnNode call
                    && (call.getOpcode() == Opcodes.INVOKESTATIC || call.getOpcode() == Opcodes.INVOKESPECIAL)) {
                call.itf = interfaces.computeIfAbsent(call.owner, name -> isInterface(name, others));
            }
        }
    }

    private static boolean isInterface(String name, ClassLoader loader) {
        try {
            return Class.forName(name.replace('/', '.'), false, loader).isInterface();
        } catch (ClassNotFoundException ofAndroidOrOptional) {
            return false;
        }
    }
}
