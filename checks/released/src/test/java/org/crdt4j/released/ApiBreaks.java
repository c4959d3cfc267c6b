// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Opcodes;

/** What breaks a program between two versions of an API, each as a line such as {@code METHOD_REMOVED org.crdt4j.set.Shelf.add(int)}. */
final class ApiBreaks {
    private ApiBreaks() {}

    static Set<String> between(byte[] released, byte[] today) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        options.setNoAnnotations(true);
        List<JApiClass> classes = new JarArchiveComparator(options)
                .compare(new JApiCmpArchive(released, "released", "1"), new JApiCmpArchive(today, "today", "2"));
        return classes.stream().flatMap(ApiBreaks::of).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns what keeps an exhaustive {@code switch} over a released sealed type from compiling: a new case, or the end of the seal. */
    static Set<String> ofSealedTypes(byte[] released, byte[] today) throws IOException {
        Map<String, ClassReader> todaysTypes = PromisedApi.read(today);
        Set<String> breaks = new TreeSet<>();
        PromisedApi.read(released).forEach((name, type) -> {
            Set<String> promised = cases(type);
            // The permitted subclasses of an enum are the bodies of its constants.
            boolean isEnum = (type.getAccess() & Opcodes.ACC_ENUM) != 0;
            if (!promised.isEmpty() && !isEnum && todaysTypes.containsKey(name)) {
                Set<String> cases = cases(todaysTypes.get(name));
                if (cases.isEmpty()) {
                    breaks.add("SEAL_REMOVED " + name.replace('/', '.'));
                }
                cases.removeAll(promised);
                cases.forEach(added -> breaks.add("CASE_ADDED " + (name + " permits " + added).replace('/', '.')));
            }
        });
        return breaks;
    }

    private static Set<String> cases(ClassReader type) {
        Set<String> cases = new TreeSet<>();
        ClassVisitor collector = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public void visitPermittedSubclass(String subclass) {
                cases.add(subclass);
            }
        };
        type.accept(collector, ClassReader.SKIP_CODE);
        return cases;
    }

    private static Stream<String> of(JApiClass type) {
        String name = type.getFullyQualifiedName();
        if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
            return named(name, type); // that line stands for its members too
        }
        if (type.getChangeStatus() == JApiChangeStatus.NEW) {
            return Stream
                    .empty(); // no program uses it yet, and japicmp does not see the methods that it inherits from the
            // JDK
        }
        return Stream.of(
                        named(name, type),
                        named(name, type.getSuperclass()),
                        type.getInterfaces().stream()
                                .flatMap(parent ->
                                        named(name + " implements " + parent.getFullyQualifiedName(), parent)),
                        type.getFields().stream().flatMap(field -> named(name + "." + field.getName(), field)),
                        type.getConstructors().stream().flatMap(made -> named(name + signature(made), made)),
                        type.getMethods().stream()
                                .filter(method -> !(isSealed(type) && method.getChangeStatus() == JApiChangeStatus.NEW))
                                .flatMap(method -> named(name + "." + method.getName() + signature(method), method)))
                .flatMap(breaks -> breaks);
    }

    /** Users cannot implement it, so a new abstract method breaks none of their programs. */
    private static boolean isSealed(JApiClass type) {
        return type.getOldClass()
                .filter(released -> released.getClassFile2().getAttribute("PermittedSubclasses") != null)
                .isPresent();
    }

    private static String signature(JApiBehavior method) {
        return method.getParameters().stream()
                .map(parameter -> parameter.getType())
                .collect(Collectors.joining(", ", "(", ")"));
    }

    /* A method that a superclass has lost is reported for that class, and not again for each subclass. */
    private static Stream<String> named(String name, JApiCompatibility element) {
        return element.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                .filter(change -> change.getType() != JApiCompatibilityChangeType.METHOD_REMOVED_IN_SUPERCLASS)
                .map(change -> change.getType() + " " + name);
    }
}
