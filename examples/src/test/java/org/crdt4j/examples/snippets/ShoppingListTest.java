// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The steps of docs/tutorial.md, executed with its program. */
@Timeout(600)
final class ShoppingListTest {

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Path REPOSITORY = Path.of("").toAbsolutePath().getParent();

    @TempDir
    private Path data;

    private final List<Terminal> terminals = new ArrayList<>();

    /** One process of the tutorial. */
    private final class Terminal implements AutoCloseable {

        private final Replica replica;
        private final GossipNode node;

        Terminal(String name, String... seeds) {
            replica = Replica.builder(name)
                    .storage(DurableStorage.open(data.resolve(name)))
                    .open();
            node = GossipNode.builder(replica).seeds(seeds).start();
            terminals.add(this);
        }

        String address() {
            return node.address().toString();
        }

        /** Types lines, and returns the output. */
        List<String> type(String... lines) throws IOException {
            var printed = new ByteArrayOutputStream();
            var in = new BufferedReader(new StringReader(String.join("\n", lines)));
            new ShoppingList(replica).run(in, new PrintStream(printed, true, StandardCharsets.UTF_8));
            return printed.toString(StandardCharsets.UTF_8).lines().toList();
        }

        Set<String> list() {
            return replica.<String>set("shopping-list").snapshot();
        }

        void hears(Terminal other) throws InterruptedException {
            assertTrue(replica.await(other.replica.version(), SOON), () -> replica.stats() + "");
        }

        @Override
        public void close() {
            node.close();
            replica.close();
        }
    }

    @AfterEach
    void close() {
        terminals.forEach(Terminal::close);
    }

    @Test
    void addedInOneTerminal_isInTheOthers() throws Exception {
        Terminal dublin = new Terminal("dublin");
        Terminal madrid = new Terminal("madrid", dublin.address());
        Terminal oslo = new Terminal("oslo", dublin.address());
        assertEquals(
                List.of("the list: []", "SetChange[added=[milk], removed=[]] -> [milk]"),
                dublin.type("add milk", "quit"));
        madrid.hears(dublin);
        oslo.hears(dublin);
        assertTrue(oslo.node.awaitPeers(2, SOON), "Oslo and Madrid have found each other");
        dublin.close();
        madrid.type("add bread");
        oslo.hears(madrid);
        assertEquals(Set.of("bread", "milk"), oslo.list());

        Terminal again = new Terminal("dublin", madrid.address());
        again.hears(madrid);
        assertEquals(Set.of("bread", "milk"), again.list());
        assertEquals(List.of("the list: [bread, milk]", "[bread, milk], added so far: 2"), again.type("show"));
    }

    @Test
    void removedHereAndAddedThere_staysOnTheList() throws Exception {
        Terminal dublin = new Terminal("dublin");
        dublin.type("add milk");
        try (Terminal madrid = new Terminal("madrid", dublin.address())) {
            madrid.hears(dublin);
        }
        dublin.close();

        try (Terminal alone = new Terminal("dublin")) {
            alone.type("remove milk");
            assertEquals(Set.of(), alone.list());
        }
        try (Terminal alone = new Terminal("madrid")) {
            alone.type("add milk");
        }
        Terminal first = new Terminal("dublin");
        Terminal second = new Terminal("madrid", first.address());
        first.hears(second);
        second.hears(first);
        assertEquals(Set.of("milk"), first.list());
        assertEquals(Set.of("milk"), second.list());
        assertEquals("[milk], added so far: 2", second.type("show").get(1));
    }

    @Test
    void linesThatSayNothing_areAnsweredWithHelp() throws Exception {
        Terminal dublin = new Terminal("dublin");
        String help = "add THING, remove THING, show, or quit";
        assertEquals(List.of("the list: []", help, help, help), dublin.type("add", "remove ", "what"));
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
        assertEquals(ShoppingList.class.getSimpleName(), between(page, "<exec.mainClass>", "</"));
    }

    private static String versionOf(String page, String artifact) {
        return between(page.substring(page.indexOf("<artifactId>" + artifact + "<")), "<version>", "</");
    }

    private static String between(String text, String begin, String end) {
        int start = text.indexOf(begin) + begin.length();
        return text.substring(start, text.indexOf(end, start));
    }
}
