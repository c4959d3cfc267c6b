// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.android;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;

/** Runs the tools of Android's build for API 26, with core library desugaring, and runs their results. Each run is a process of its own. */
final class Tools {

    /* Maven has copied them here. */
    private static final Path HOME = Path.of("target", "tools").toAbsolutePath();

    /* a class of each library of the app */
    private static final List<String> LIBRARIES = List.of(
            "org.crdt4j.replica.Replica",
            "org.crdt4j.spaces.Spaces",
            "org.crdt4j.android.AppSpaces",
            "org.crdt4j.kotlin.FlowsKt",
            "com.esotericsoftware.kryo.kryo5.Kryo",
            "org.jspecify.annotations.Nullable",
            "org.jetbrains.annotations.NotNull",
            "okhttp3.OkHttpClient",
            "okio.ByteString",
            "kotlin.Unit",
            "kotlinx.coroutines.Job");

    private final Path directory;

    Tools(Path directory) {
        this.directory = directory;
    }

    /** Returns the jars of the app and of its libraries, which have their rules for R8 in them. */
    List<Path> app() throws Exception {
        List<Path> jars = new ArrayList<>();
        jars.add(jar("app", locationOf(Tools.class.getName()), "com/example/trip"));
        for (String type : LIBRARIES) {
            Path location = locationOf(type);
            jars.add(Files.isDirectory(location) ? jar(type, location, ".") : location);
        }
        return jars;
    }

    private static Path locationOf(String type) throws Exception {
        return Path.of(Class.forName(type, false, Tools.class.getClassLoader())
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
    }

    private Path jar(String name, Path classes, String part) throws IOException {
        Path jar = Files.createTempFile(directory, name, ".jar");
        String[] arguments = {"--create", "--file", jar.toString(), "-C", classes.toString(), part};
        assertEquals(0, ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, arguments));
        return jar;
    }

    /** Runs D8, R8 or L8, and returns the archive that it has written. */
    Path compile(String tool, List<Path> inputs, Object... options) throws Exception {
        Path output = Files.createTempFile(directory, tool, ".jar");
        List<Object> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("--output", output, "--lib", System.getProperty("java.home")));
        arguments.addAll(List.of("--lib", locationOf("android.app.Activity")));
        arguments.addAll(inputs);
        String unused = tool(tool, arguments);
        return output;
    }

    /** Like {@link #compile}, and rewrites what API 26 lacks. */
    Path desugar(String tool, List<Path> inputs, Object... options) throws Exception {
        Path configuration = directory.resolve("desugar.json");
        try (ZipFile jar = new ZipFile(
                        HOME.resolve("desugar_jdk_libs_configuration.jar").toFile());
                InputStream in = jar.getInputStream(jar.getEntry("META-INF/desugar/d8/desugar.json"))) {
            Files.write(configuration, in.readAllBytes());
        }
        List<Object> all = new ArrayList<>(List.of(options));
        all.addAll(List.of("--min-api", 26, "--desugared-lib", configuration));
        return compile(tool, inputs, all.toArray());
    }

    /** Returns the classes of the JDK that core library desugaring adds to an app. */
    Path desugaredLibrary() throws Exception {
        return desugar(
                "L8",
                List.of(HOME.resolve("desugar_jdk_libs.jar"), HOME.resolve("desugar_jdk_libs_configuration.jar")),
                "--classfile");
    }

    private String tool(String name, List<Object> arguments) throws Exception {
        return java(
                List.of("-Xms3g", "-Xmx3g", "-XX:ReservedCodeCacheSize=240m"),
                List.of(HOME.resolve("r8.jar")),
                "com.android.tools.r8." + name,
                arguments);
    }

    /** Runs a program on a JVM without the modules that Android lacks, such as {@code java.net.http}, and returns its output. */
    String run(List<Path> classes, String main, Object argument) throws Exception {
        return java(List.of("--limit-modules", "java.base,java.logging"), classes, main, List.of(argument));
    }

    private String java(List<String> options, List<Path> classes, String main, List<Object> arguments)
            throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(options);
        command.addAll(
                List.of("-cp", classes.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator))));
        command.add(main);
        arguments.forEach(each -> command.add(each.toString()));
        Path log = Files.createTempFile(directory, main, ".log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertTrue(main + " has not ended", process.waitFor(20, TimeUnit.MINUTES));
        } finally {
            process.destroyForcibly();
        }
        String output = Files.readString(log);
        assertEquals(main + " has failed:\n" + output, 0, process.exitValue());
        return output;
    }
}
