// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Runs the same random calls on two versions, and judges their differences. */
public final class Comparison {
    /* A difference in one of these usually causes differences in the later ones, and in later steps. So it ends its history. */
    private static final List<String> OUTCOMES = List.of(
            AnyCalls.VALUES, AnyCalls.RESULT, AnyCalls.CALLBACKS, AnyCalls.VERSIONS, AnyCalls.PUSHES, AnyCalls.CALL);

    /* The rules of these subjects have the most cases, so they get a multiple of the seeds. */
    private static final Map<String, Integer> WEIGHTS = Map.of(
            "handle record",
            4,
            "plain record",
            2,
            "handle form",
            6,
            "plain form",
            10,
            "handle actions",
            2,
            "handle Cases",
            2,
            "handle Stock",
            4,
            "plain MovableTree",
            4,
            "handle table",
            4,
            "handle tree",
            4);

    private Comparison() {}

    /**
     * Returns the differences between two versions.
     *
     * @param api the jar with the API of the older version
     * @param subjects a regular expression for the subjects to run
     * @param stride 1 for all histories, or n for every nth, of which the first depends on the subject
     */
    public static List<Difference> between(
            AnyCalls older, AnyCalls newer, Path api, String subjects, int seeds, int stride) throws IOException {
        Set<String> released = methodsIn(api);
        released.removeIf(Comparison::isGone);
        newer.use(released);
        List<String> chosen = older.use(released).stream()
                .filter(name -> name.matches(subjects))
                .toList();
        if (chosen.isEmpty() || seeds < 1) {
            throw new IllegalArgumentException(
                    "There is nothing to compare for " + subjects + " with " + seeds + " seeds.");
        }
        List<Difference> differences = new ArrayList<>();
        for (String subject : chosen) {
            int histories = seedsOf(subject, seeds) * weightOf(subject);
            for (int seed = Math.floorMod(subject.hashCode(), stride); seed < histories; seed += stride) {
                try {
                    differences.addAll(inHistory(subject, seed, older.run(subject, seed), newer.run(subject, seed)));
                } catch (RuntimeException | AssertionError failure) {
                    throw new AssertionError(subject + " has failed with the seed " + seed, failure);
                }
            }
        }
        return differences;
    }

    /* Varied histories take most of the time, so their number grows more slowly beyond five seeds. */
    private static int seedsOf(String subject, int seeds) {
        return subject.startsWith(AnyCalls.VARIED) ? Math.max(Math.min(seeds, 5), seeds / 3) : seeds;
    }

    private static int weightOf(String subject) {
        if (!subject.startsWith(AnyCalls.VARIED)) {
            return WEIGHTS.getOrDefault(subject, 1);
        }
        if (subject.matches(".*(record|table|[tT]ree|Stock|xpiringMap|plain LastWriterWinsMap)")) {
            return 6;
        }
        return subject.matches(VariedDice.SINGLE_VALUES + "|.* (handle Op|column ).*") ? 1 : 2;
    }

    private static List<Difference> inHistory(
            String subject, int seed, List<Map<String, String>> older, List<Map<String, String>> newer) {
        List<Difference> found = new ArrayList<>();
        for (int step = 0; step < older.size(); step++) {
            Map<String, String> was = older.get(step);
            Map<String, String> is = newer.get(step);
            if (!was.equals(is)) {
                String aspect = OUTCOMES.stream()
                        .filter(key -> !was.get(key).equals(is.get(key)))
                        .findFirst()
                        .orElse(AnyCalls.GETTERS);
                found.add(new Difference(subject, seed, older.subList(0, step + 1), aspect, is));
                if (OUTCOMES.contains(aspect)) {
                    break;
                }
            }
        }
        return found;
    }

    /** Returns a complaint for each difference that no case covers, and for each case that covers none or accepts any outcome. */
    public static List<String> complaints(List<Difference> differences, Map<String, Predicate<Difference>> cases) {
        List<String> complaints = new ArrayList<>();
        cases.forEach((name, covers) -> {
            List<Difference> covered = differences.stream().filter(covers).toList();
            if (covered.isEmpty()) {
                complaints.add("\"" + name + "\" is listed, but no longer applies.");
            } else if (covered.stream().anyMatch(each -> covers.test(each.with("any other outcome")))) {
                complaints.add("\"" + name + "\" accepts any outcome. It has to state the new one.");
            }
        });
        Map<String, List<Difference>> unlisted = differences.stream()
                .filter(each -> cases.values().stream().noneMatch(covers -> covers.test(each)))
                .collect(Collectors.groupingBy(
                        each -> each.subject() + each.aspect(), TreeMap::new, Collectors.toList()));
        for (List<Difference> alike : unlisted.values()) {
            Difference shortest = Collections.min(
                    alike, Comparator.comparingInt(each -> each.toString().length()));
            complaints.add(alike.size() + " not listed, such as " + shortest);
        }
        return complaints;
    }

    /* Both versions have to draw from the same methods. ReleasedApiTest accounts for those that today's classes lack. */
    private static boolean isGone(String method) {
        String[] ownerAndSignature = method.split("#", 2);
        try {
            Class<?> owner = Class.forName(ownerAndSignature[0], false, Comparison.class.getClassLoader());
            return !ownerAndSignature[1].startsWith("<init>")
                    && Stream.of(owner.getMethods()).map(Methods::signatureOf).noneMatch(ownerAndSignature[1]::equals);
        } catch (ClassNotFoundException removed) {
            return true;
        } catch (NoClassDefFoundError needsAnOptionalLibrary) {
            return false;
        }
    }

    private static Set<String> methodsIn(Path api) throws IOException {
        Set<String> methods = new HashSet<>();
        try (ZipInputStream jar = new ZipInputStream(Files.newInputStream(api))) {
            while (jar.getNextEntry() != null) {
                ClassReader type = new ClassReader(jar.readAllBytes());
                String owner = type.getClassName().replace('/', '.');
                ClassVisitor collector = new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] exceptions) {
                        if ((access & Opcodes.ACC_PUBLIC) != 0) {
                            methods.add(owner + "#" + name + descriptor.substring(0, descriptor.indexOf(')') + 1));
                        }
                        return null;
                    }
                };
                type.accept(collector, ClassReader.SKIP_CODE);
            }
        }
        return methods;
    }
}
