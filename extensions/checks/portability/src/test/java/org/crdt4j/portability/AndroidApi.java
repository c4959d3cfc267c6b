// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.portability;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.codehaus.mojo.animal_sniffer.Clazz;
import org.codehaus.mojo.animal_sniffer.SignatureChecker;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/** The classes that an app finds at API 26: those of Android, what desugaring adds, and the libraries on the class path. Names have slashes. */
final class AndroidApi {

    /** D8 rewrites records, so their superclass is not needed on a device. */
    private static final Clazz RECORD =
            new Clazz("java/lang/Record", Set.of("<init>()V"), "java/lang/Object", new String[0]);

    /** D8 replaces what an exhaustive switch throws. */
    private static final Clazz MATCH_EXCEPTION = new Clazz(
            "java/lang/MatchException",
            Set.of("<init>(Ljava/lang/String;Ljava/lang/Throwable;)V"),
            "java/lang/RuntimeException",
            new String[0]);

    private static final List<String> PLATFORM_PACKAGES =
            List.of("java/", "javax/", "jdk/", "sun/", "com/sun/", "android/");

    private final Map<String, Clazz> platform;
    private final Map<String, Optional<Clazz>> libraries = new HashMap<>();
    private final Set<String> desugared = Set.copyOf(Lines.of("desugared.txt"));

    AndroidApi() throws IOException {
        try (InputStream in = AndroidApi.class.getResourceAsStream("/android-26.signature")) {
            platform = SignatureChecker.loadClasses(Objects.requireNonNull(in, "Maven copies the signature"));
        }
        platform.put(RECORD.getName(), RECORD);
        platform.put(MATCH_EXCEPTION.getName(), MATCH_EXCEPTION);
    }

    static boolean isOfPlatform(String type) {
        for (String prefix : PLATFORM_PACKAGES) { // a stream would take a large part of the time of a scan
            if (type.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    boolean hasType(String type) {
        return !isOfPlatform(type) || platform.containsKey(type);
    }

    /** Returns whether a class declares or inherits a member. The descriptor of a field begins with '#'. */
    boolean hasMember(String type, String name, String descriptor) {
        Optional<Clazz> found = find(type);
        if (found.isEmpty()) {
            return !isOfPlatform(type); // an optional library, such as that of servlets
        }
        return found.get().getSignatures().contains(name + descriptor)
                || desugared.contains(type + "." + name)
                || desugared.contains(type + "." + name + descriptor)
                || (!name.equals("<init>")
                        && parents(found.get()).anyMatch(parent -> hasMember(parent, name, descriptor)));
    }

    boolean isSubtype(String type, String supertype) {
        return type.equals(supertype)
                || find(type).stream().flatMap(AndroidApi::parents).anyMatch(parent -> isSubtype(parent, supertype));
    }

    private static Stream<String> parents(Clazz type) {
        String[] interfaces = Objects.requireNonNullElse(type.getSuperInterfaces(), new String[0]);
        return Stream.concat(Stream.ofNullable(type.getSuperClass()), Stream.of(interfaces));
    }

    private Optional<Clazz> find(String type) {
        return isOfPlatform(type)
                ? Optional.ofNullable(platform.get(type))
                : libraries.computeIfAbsent(type, AndroidApi::read);
    }

    private static Optional<Clazz> read(String type) {
        try (InputStream in = AndroidApi.class.getResourceAsStream("/" + type + ".class")) {
            if (in == null) {
                return Optional.empty();
            }
            ClassNode node = new ClassNode();
            new ClassReader(in).accept(node, ClassReader.SKIP_CODE);
            Set<String> members = new HashSet<>();
            node.methods.forEach(method -> members.add(method.name + method.desc));
            node.fields.forEach(field -> members.add(field.name + "#" + field.desc));
            List<String> interfaces = node.interfaces;
            return Optional.of(new Clazz(type, members, node.superName, interfaces.toArray(String[]::new)));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
