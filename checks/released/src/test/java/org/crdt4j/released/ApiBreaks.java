// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    private static Stream<String> of(JApiClass type) {
        String name = type.getFullyQualifiedName();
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

    private static Stream<String> named(String name, JApiCompatibility element) {
        return element.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                .map(change -> change.getType() + " " + name);
    }
}
