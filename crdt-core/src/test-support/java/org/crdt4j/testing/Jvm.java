// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testing;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Prepares a process that runs a class with the JDK and the class path of the test. */
public final class Jvm {
    private final Class<?> main;
    private final List<String> classPath = new ArrayList<>(List.of(System.getProperty("java.class.path")));
    private final List<String> options = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-Dkryo.unsafe=false"));

    private Jvm(Class<?> main) {
        this.main = main;
    }

    /** Names the class with the method {@code main}. */
    public static Jvm of(Class<?> main) {
        return new Jvm(main);
    }

    /** Adds options of the JVM, such as {@code -Xmx64m}. Unless one of them names a collector, the process has the serial one. */
    public Jvm options(String... more) {
        options.addAll(List.of(more));
        return this;
    }

    /** Puts jars, such as those of a release, at the start of the class path. */
    public Jvm preferring(List<Path> jars) {
        classPath.addAll(0, jars.stream().map(Path::toString).toList());
        return this;
    }

    /** Puts jars that are named {@code MODULE.jar} in the place of today's classes of these modules. The test classes stay. */
    public Jvm replacingModules(List<Path> jars) {
        List<String> entries = new ArrayList<>(
                List.of(String.join(File.pathSeparator, classPath).split(File.pathSeparator)));
        for (Path jar : jars) {
            String module = jar.getFileName().toString().replace(".jar", "");
            entries.removeIf(entry -> isMainOutputOf(module, Path.of(entry)));
        }
        classPath.clear();
        classPath.addAll(entries);
        return preferring(jars);
    }

    /* A build has the classes of a module in its folder "target", either in "classes" or in a jar. */
    private static boolean isMainOutputOf(String module, Path entry) {
        return entry.resolveSibling("classes").endsWith(Path.of(module, "target", "classes"))
                && !entry.getFileName().toString().matches("test-classes|.*-tests\\.jar");
    }

    /** Returns a builder whose process writes its errors to those of the test. The caller starts and ends the process. */
    public ProcessBuilder process(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        // This collector starts fastest and has no threads of its own. A JVM refuses two collectors.
        if (options.stream().noneMatch(option -> option.matches("-XX:\\+Use\\w+GC"))) {
            command.add("-XX:+UseSerialGC");
        }
        command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath), main.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    }
}
