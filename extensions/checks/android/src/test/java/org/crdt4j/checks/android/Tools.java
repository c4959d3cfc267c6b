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

    /** The options of a JVM that runs a translated dex file. R8 replaces a field updater by {@code sun.misc.Unsafe}, which Android has. */
    static final String[] FOR_DEX = {"-Xverify:none", "--add-modules=jdk.unsupported"};

    /* Maven has copied them here. */
    private static final Path HOME = Path.of("target", "tools").toAbsolutePath();

    private static final Path PLATFORM_RULES = Path.of("src/test/proguard/platform.pro");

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
            "kotlinx.coroutines.Job",
            "kotlinx.serialization.KSerializer");

    /* a class of each jar that ProGuard needs */
    private static final List<String> PRO_GUARD = List.of(
            "proguard.ProGuard",
            "proguard.classfile.ClassPool",
            "kotlin.Unit",
            "kotlin.metadata.KmClass",
            "org.apache.logging.log4j.Logger",
            "org.apache.logging.log4j.core.Logger");

    private final Path directory;
    private final Path platform;
    private final Path desugaring;

    Tools(Path directory) throws Exception {
        this.directory = directory;
        platform = directory.resolve("platform.jar");
        Platform.write(locationOf("android.app.Activity"), platform);
        desugaring = directory.resolve("desugar.json");
        try (ZipFile jar = new ZipFile(
                        HOME.resolve("desugar_jdk_libs_configuration.jar").toFile());
                InputStream in = jar.getInputStream(jar.getEntry("META-INF/desugar/d8/desugar.json"))) {
            Files.copy(in, desugaring);
        }
    }

    /** Returns the jars of the app and of its libraries, which have their rules for R8 in them. */
    List<Path> app() throws Exception {
        return app("com/example/trip", LIBRARIES);
    }

    /** Returns the jars of an app that uses only crdt-core. */
    List<Path> appWithOnlyTheCore(String folder) throws Exception {
        return app(folder, List.of("org.crdt4j.replica.Replica", "com.esotericsoftware.kryo.kryo5.Kryo"));
    }

    private List<Path> app(String folder, List<String> libraries) throws Exception {
        List<Path> jars = new ArrayList<>();
        jars.add(jar("app", locationOf(Tools.class.getName()), folder));
        for (String type : libraries) {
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

    /** Returns the class files that D8 writes, as for a debug build. */
    Path desugar(List<Path> app) throws Exception {
        return compile("D8", app, "--classfile");
    }

    /** Returns the classes of the JDK that core library desugaring adds to an app. */
    Path desugaredLibrary() throws Exception {
        return compile(
                "L8",
                List.of(HOME.resolve("desugar_jdk_libs.jar"), HOME.resolve("desugar_jdk_libs_configuration.jar")),
                "--classfile");
    }

    /** Runs R8 as for a release build. Gradle always asks for a mapping file; without one, R8 leaves all line numbers in the dex file. */
    Dex shrink(List<Path> app, Path rules) throws Exception {
        Path mapping = directory.resolve("mapping.txt");
        return new Dex(compile(
                "R8", app, "--release", "--pg-conf", rules, "--pg-conf", PLATFORM_RULES, "--pg-map-output", mapping));
    }

    /** Runs ProGuard as for a JVM, and returns its jar. It reads no rules from the jars. */
    Path proGuard(List<Path> app, Path rules) throws Exception {
        Path output = directory.resolve("ProGuard.jar");
        List<Object> arguments = new ArrayList<>(List.of("-include", rules.toAbsolutePath()));
        app.forEach(jar -> arguments.addAll(
                List.of("-injars", jar.toAbsolutePath() + "(!META-INF/MANIFEST.MF,!**module-info.class)")));
        arguments.addAll(List.of("-libraryjars", platform.toAbsolutePath(), "-outjars", output.toAbsolutePath()));
        List<Path> jars = new ArrayList<>();
        for (String type : PRO_GUARD) {
            jars.add(locationOf(type));
        }
        String unused = java(List.of("-Xmx2g"), jars, "proguard.ProGuard", arguments);
        return output;
    }

    /** Returns the class path for a dex file. R8 may have merged a class with one that implements an interface of Android. */
    List<Path> translate(Dex dex, Path desugaredLibrary) throws IOException {
        Path jar = directory.resolve("translated.jar");
        dex.translate(jar, desugaredLibrary);
        return List.of(jar, desugaredLibrary, platform);
    }

    private Path compile(String tool, List<Path> inputs, Object... options) throws Exception {
        Path output = directory.resolve(tool + ".jar");
        List<Object> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(
                List.of("--min-api", 26, "--desugared-lib", desugaring, "--lib", platform, "--output", output));
        arguments.addAll(inputs);
        String unused = java(
                List.of("-Xms2g", "-Xmx3g", "-Xmn1500m", "-XX:ReservedCodeCacheSize=240m"),
                List.of(HOME.resolve("r8.jar")),
                "com.android.tools.r8." + tool,
                arguments);
        return output;
    }

    /** Runs a program on a JVM without the modules that Android lacks, such as {@code java.net.http}, and returns its output. */
    String run(List<Path> classes, String main, Object argument, String... options) throws Exception {
        List<String> all = new ArrayList<>(List.of("--limit-modules", "java.base,java.logging"));
        all.addAll(List.of(options));
        return java(all, classes, main, List.of(argument));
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
