// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * The system properties of the stage. {@link ShortagesTest} describes them.
 *
 * @param jars the jars that the children prefer to today's classes
 */
record Settings(
        List<Subject> subjects,
        int runs,
        long seed,
        int shortages,
        List<Shortage> kinds,
        int parallel,
        Duration patience,
        List<Path> jars) {

    static Settings fromProperties() throws IOException {
        List<String> names = List.of(text("modules").split(","));
        List<Subject> subjects = Stream.of(Subject.values())
                .filter(subject -> text("modules").isEmpty() || names.contains(subject.toString()))
                .toList();
        if (!text("modules").isEmpty() && subjects.size() != names.size()) {
            throw new IllegalArgumentException("the modules are " + List.of(Subject.values()) + ", and not " + names);
        }
        return new Settings(
                subjects,
                (int) number("runs", 5),
                number("seed", new Random().nextInt(1_000_000_000)),
                (int) number("shortages", 5),
                text("kinds").isEmpty()
                        ? List.of(Shortage.values())
                        : Stream.of(text("kinds").split(","))
                                .map(Shortage::valueOf)
                                .toList(),
                (int) number("parallel", 4),
                Duration.ofSeconds(number("patience", 180)),
                text("jars").isEmpty() ? List.of() : jarsIn(Path.of(text("jars"))));
    }

    private static List<Path> jarsIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            List<Path> jars = files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
            if (jars.isEmpty()) {
                throw new IllegalArgumentException(folder + " has no jars");
            }
            return jars;
        }
    }

    private static String text(String name) {
        return System.getProperty("crdt4j." + name, "");
    }

    private static long number(String name, long otherwise) {
        return text(name).isEmpty() ? otherwise : Long.parseLong(text(name));
    }
}
