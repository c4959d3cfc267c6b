// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.esotericsoftware.kryo.kryo5.Kryo;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.crdt4j.house.Scale;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The steps of docs/tutorial.md, executed with its program. */
@Tag("slow")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ShoppingListTest {

    private static final Path REPOSITORY = Path.of("").toAbsolutePath().getParent();
    private static final Path PROGRAM = REPOSITORY.resolve("examples/tutorial/ShoppingList.java");
    private static final String LIBRARIES = Stream.of(Replica.class, GossipNode.class, Kryo.class)
            .map(type -> Path.of(URI.create(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toString()))
                    .toString())
            .collect(Collectors.joining(File.pathSeparator));

    @TempDir
    private Path classes;

    @TempDir
    private Path data;

    private final List<Process> processes = new ArrayList<>();

    /** One process of the tutorial, with only the libraries that the page copies. A full build starts it from its source file. */
    private final class Terminal {

        private final Process process;
        private final BufferedReader out;
        private final String address;

        Terminal(String name, String... seeds) throws IOException {
            String java =
                    Path.of(System.getProperty("java.home"), "bin", "java").toString();
            List<String> command = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp"));
            command.addAll(
                    Scale.isFull()
                            ? List.of(LIBRARIES, PROGRAM.toString())
                            : List.of(LIBRARIES + File.pathSeparator + classes, "ShoppingList"));
            command.addAll(List.of(name, "0"));
            command.addAll(List.of(seeds));
            process = new ProcessBuilder(command)
                    .directory(data.toFile())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            processes.add(process);
            out = process.inputReader(StandardCharsets.UTF_8);
            address = prints(" listens on ").replaceFirst(".* ", "");
        }

        /** Waits for a line with all parts, and returns it. */
        String prints(String... parts) throws IOException {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                if (Stream.of(parts).allMatch(line::contains)) {
                    return line;
                }
            }
            throw new AssertionError("the program has ended without printing " + List.of(parts));
        }

        void printsInAnyOrder(String... lines) throws IOException {
            List<String> missing = new ArrayList<>(List.of(lines));
            while (!missing.isEmpty()) {
                missing.remove(prints());
            }
        }

        void type(String line) throws IOException {
            process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        }

        void quit() throws IOException, InterruptedException {
            type("quit");
            assertEquals(0, process.waitFor());
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void changes_reachTheOthers_surviveRestarts_andMerge() throws Exception {
        String[] options = {"-proc:none", "-cp", LIBRARIES, "-d", classes.toString(), PROGRAM.toString()};
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, options));
        Terminal dublin = new Terminal("dublin");
        Terminal madrid = new Terminal("madrid", dublin.address);
        Terminal oslo = new Terminal("oslo", dublin.address);
        dublin.prints("the list: []");
        dublin.type("milk");
        dublin.prints("type add THING");
        dublin.type("add milk");
        for (Terminal terminal : List.of(dublin, madrid, oslo)) {
            terminal.prints("Item[name=milk, bought=false, wanted=1]");
        }
        madrid.type("add tea");
        dublin.prints("Item[name=tea, bought=false, wanted=1]");
        oslo.prints("Item[name=tea, bought=false, wanted=1]");
        dublin.quit();
        oslo.quit();
        madrid.type("add bread");
        madrid.type("remove tea");
        madrid.type("more milk");
        madrid.prints("Item[name=milk, bought=false, wanted=2]");
        madrid.quit();

        dublin = new Terminal("dublin");
        dublin.prints("the list: [", "Item[name=milk, bought=false, wanted=1]");
        dublin.type("buy tea");
        dublin.type("more milk");
        dublin.type("buy milk");
        dublin.prints("Item[name=milk, bought=true, wanted=2]");
        madrid = new Terminal("madrid", dublin.address);
        madrid.prints("Item[name=milk, bought=true, wanted=3]");
        dublin.printsInAnyOrder("Item[name=bread, bought=false, wanted=1]", "removed tea");
        madrid.type("remove bread");
        dublin.prints("removed bread");
    }

    @Test
    void copiedJars_haveTheVersionsOfThisBuild() throws IOException {
        String page = Files.readString(REPOSITORY.resolve("docs/tutorial.md"));
        String build = Files.readString(REPOSITORY.resolve("pom.xml"));
        String kryo = between(build, "<kryo.version>", "</");
        assertEquals(between(build, "<version>", "</"), between(page, "target/crdt-core-", ".jar"));
        assertEquals(between(build, "<version>", "</"), between(page, "target/crdt-net-", ".jar"));
        assertEquals(kryo + "/kryo5-" + kryo, between(page, "kryo/kryo5/", ".jar"));
    }

    @Test
    void buildFile_hasTheVersionsOfThisBuild() throws IOException {
        String page = Files.readString(REPOSITORY.resolve("docs/tutorial.md"));
        String build = Files.readString(REPOSITORY.resolve("pom.xml"));
        assertEquals(between(build, "<version>", "</version>"), versionOf(page, "crdt-net"));
        for (String plugin : List.of("maven-compiler-plugin", "exec-maven-plugin")) {
            assertEquals(between(build, "<" + plugin + ".version>", "</"), versionOf(page, plugin));
        }
    }

    @Test
    void buildFile_namesTheSurefireThatRunsJqwikInThisBuild() throws IOException {
        String page = Files.readString(REPOSITORY.resolve("docs/tutorial.md"));
        String ownTypes = Files.readString(REPOSITORY.resolve("docs/guide/own-types.md"));
        String build = Files.readString(REPOSITORY.resolve("pom.xml"));
        String plugins = between(page, "<plugins>", "</plugins>");
        assertTrue(plugins.contains("maven-surefire-plugin"), "the POM of the tutorial names no Surefire");
        assertEquals(
                between(build, "<maven-surefire-plugin.version>", "</"), versionOf(plugins, "maven-surefire-plugin"));
        assertEquals(between(build, "<jqwik.version>", "</"), versionOf(ownTypes, "jqwik"));
    }

    @Test
    void buildFile_startsTheProgramOfThePage() throws IOException {
        String page = Files.readString(REPOSITORY.resolve("docs/tutorial.md"));
        assertEquals(PROGRAM.getFileName().toString(), between(page, "<exec.mainClass>", "</") + ".java");
    }

    private static String versionOf(String page, String artifact) {
        return between(page.substring(page.indexOf("<artifactId>" + artifact + "<")), "<version>", "</");
    }

    private static String between(String text, String begin, String end) {
        int start = text.indexOf(begin) + begin.length();
        return text.substring(start, text.indexOf(end, start));
    }
}
