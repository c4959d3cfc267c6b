// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.examples.console.Captured;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.MemberStatus;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ShellTest {

    @TempDir
    Path directory;

    private final Replica replica = Replica.builder("eu").open();
    private final GossipNode node = GossipNode.builder(replica).start();
    private final List<String> said = Collections.synchronizedList(new ArrayList<>());
    private final Shell shell = new Shell(replica, node, said::add);

    private final Captured out = new Captured();
    private final Captured err = new Captured();

    @AfterEach
    void close() {
        shell.close();
        node.close();
        replica.close();
    }

    private String get(String name) throws ShellException {
        shell.execute("get " + name);
        return said.get(said.size() - 1);
    }

    private String complaint(String line) {
        return assertThrows(ShellException.class, () -> shell.execute(line)).getMessage();
    }

    private int run(String script, String... options) {
        var in = new ByteArrayInputStream(script.getBytes(StandardCharsets.UTF_8));
        return NodeCommand.run(List.of(options), in, false, out, err);
    }

    @Test
    void dumpPrintsJson_alsoOfTypesThatTheShellCannotChange() throws Exception {
        shell.execute("counter stock inc 3");
        replica.text("notes/\"a\"").insert(0, "line\n\u001b[31m\u202e");
        replica.document("notes/b").write(Map.of("city", "Cork"));
        shell.execute("dump");

        assertEquals(
                Map.of("stock", 3, "notes/\"a\"", "line\n\u001b[31m\u202e", "notes/b", Map.of("city", "Cork")),
                new ObjectMapper().readValue(String.join("\n", said), Map.class));
    }

    @Test
    void everyKind_canBeChangedAndShown() throws Exception {
        for (String line : List.of(
                "set tags add red",
                "set tags add dark blue",
                "set tags add x",
                "set tags remove x",
                "counter stock inc 5",
                "counter stock dec",
                "register title set Hello there",
                "map ages put ann 41",
                "map ages put bob 7",
                "map ages remove bob",
                "flag open on",
                "  # a remark",
                "")) {
            assertTrue(shell.execute(line), line);
        }
        assertEquals("[dark blue, red]", get("tags"));
        assertEquals("4", get("stock"));
        assertEquals("Hello there", get("title"));
        assertEquals("{ann=41}", get("ages"));
        assertEquals("on", get("open"));
        said.clear();
        shell.execute("names");
        assertEquals(List.of("ages", "open", "stock", "tags", "title"), said);
        for (String line : List.of("set tags clear", "counter stock reset", "register title clear", "flag open off")) {
            shell.execute(line);
        }
        assertEquals("(nothing)", get("tags"));
        assertEquals("(nothing)", get("stock"));
        assertEquals("(nothing)", get("title"));
        assertEquals("(nothing)", get("open"));
        assertFalse(shell.execute("quit"));
    }

    @Test
    void mistakes_areOneLineAndChangeNothing() throws Exception {
        shell.execute("counter stock inc");
        assertEquals("unknown command dance; type help for a list", complaint("dance"));
        assertEquals("usage: counter NAME inc [N] | dec [N] | reset", complaint("counter stock"));
        assertEquals("usage: counter NAME inc [N] | dec [N] | reset", complaint("counter stock add 1"));
        assertEquals("not a number: many", complaint("counter stock inc many"));
        assertEquals("the number must be at least 1: -3", complaint("counter stock inc -3"));
        assertEquals("a text is missing", complaint("set tags add"));
        assertEquals("put needs a key and a value", complaint("map ages put ann"));
        assertEquals("there is no object nowhere", complaint("explain nowhere"));
        assertEquals("get needs one word", complaint("get"));
        assertEquals("stock is not watched", complaint("unwatch stock"));
        assertTrue(complaint("set stock add x").contains("stock"), "another type");
        assertEquals("not a number: x", complaint("await-peers x"));
        assertEquals("1", get("stock"));
        replica.growOnlySet("other").add("x");
        assertEquals("other is of a type that this shell does not show", complaint("get other"));
    }

    @Test
    void watchedObject_tellsItsChangesUntilItIsUnwatched() throws Exception {
        shell.execute("set tags add a");
        shell.execute("watch tags");
        shell.execute("set tags add b");
        shell.execute("unwatch tags");
        shell.execute("set tags add c");
        assertEquals(List.of("tags: added b"), said);
    }

    @Test
    void watchedMapsAndRegisters_areShownAsPeopleReadThem() throws Exception {
        shell.execute("watch places");
        shell.execute("watch title");
        shell.execute("map places put driver-1 depot");
        shell.execute("register title set hello");
        assertEquals(List.of("places: driver-1: depot", "title: hello"), said);
    }

    @Test
    void missingSecretFile_isNamedWithTheCause() {
        assertEquals(2, run("", "--name", "us", "--secret-file", "no-such-secret"));
        assertTrue(err.toString().contains("no-such-secret: no such file or directory"), err.toString());
    }

    @Test
    void objectThatIsNotThereYet_canBeWatched() throws Exception {
        shell.execute("watch later");
        shell.execute("set later-than-that add y");
        shell.execute("set later add x");
        assertEquals(List.of("later: added x"), said);
    }

    @Test
    void whatIsNoText_isShownAsText() throws Exception {
        replica.set("ids").addAll(List.of(1, 10, 2));
        shell.execute("set ids add x");
        assertEquals("[1, 10, 2, x]", get("ids"));
        replica.register("price").assign(42);
        assertEquals("42", get("price"));
        replica.map("ages").put(7, 1);
        replica.map("ages").put("ann", 2L);
        assertEquals("{7=1, ann=2}", get("ages"));
    }

    @Test
    void controlCharactersOfPeers_areShownAsEscapes() throws Exception {
        String wipe = "\u001b[2J\nfake  ALIVE";
        String shown = "\\u001b[2J\\nfake  ALIVE";
        replica.set("tags").add(wipe);
        replica.set("other" + wipe).add("x");
        shell.execute("watch title");
        replica.register("title").assign(wipe);
        assertEquals("[" + shown + "]", get("tags"));
        assertEquals(shown, get("title"));
        shell.execute("names");
        shell.execute("explain tags");
        said.add(complaint("explain \u001b"));
        said.add(Shell.line(new MemberStatus(replica.id(), wipe, node.address(), MemberState.ALIVE, 1)));
        String all = String.join("", said);
        assertTrue(all.chars().noneMatch(Character::isISOControl), all);
        assertTrue(all.contains("other" + shown) && all.contains("value [" + shown + "]"), all);
        assertEquals(List.of("tags", "title"), shell.candidates(List.of("get")));
    }

    @Test
    void damagedEndOfAJournal_isReported() throws Exception {
        Path data = directory.resolve("data");
        assertEquals(0, run("set tags add a\n", "--name", "us", "--dir", data.toString()), err.toString());
        Path journal;
        try (Stream<Path> files = Files.list(data)) {
            journal = files.filter(file -> file.getFileName().toString().startsWith("journal"))
                    .findFirst()
                    .orElseThrow();
        }
        byte[] bytes = Files.readAllBytes(journal);
        bytes[bytes.length - 1] ^= 1;
        Files.write(journal, bytes);
        assertEquals(0, run("get tags\n", "--name", "us", "--dir", data.toString()), err.toString());
        assertTrue(err.toString().contains(journal + " is damaged from byte "), err.toString());
    }

    @Test
    void reports_nameWhatThereIs() throws Exception {
        shell.execute("set tags add a");
        for (String line : List.of("members", "stats", "explain tags", "help")) {
            shell.execute(line);
        }
        String all = String.join("\n", said);
        for (String part :
                List.of("eu ", "ALIVE", "objects        1", "tags, add-wins-set", "value [a]", "await-peers N")) {
            assertTrue(all.contains(part), part + " is not in " + all);
        }
    }

    @Test
    void completion_knowsCommandsNamesAndVerbs() throws Exception {
        shell.execute("set tags add a");
        shell.execute("counter stock inc");
        assertTrue(shell.candidates(List.of()).containsAll(List.of("set", "explain", "help")));
        assertEquals(List.of("tags"), shell.candidates(List.of("set")));
        assertEquals(List.of("stock", "tags"), shell.candidates(List.of("get")));
        assertEquals(List.of("add", "remove", "clear"), shell.candidates(List.of("set", "tags")));
        assertEquals(List.of(), shell.candidates(List.of("get", "tags")));
    }

    @Test
    void script_isDurableAndReachesPeers() throws Exception {
        shell.execute("set tags add here");
        String seed = node.address().toString();
        String data = directory.resolve("data").toString();
        int exit = run(
                "await-peers 1\nawait tags [here]\nset tags add there\ncounter stock inc 3\nget tags\n",
                "--name",
                "us",
                "--dir",
                data,
                "--seeds",
                seed);
        assertEquals(0, exit, err.toString());
        assertEquals("[here, there]", out.toString().strip());
        shell.execute("await tags [here, there]");
        assertEquals(0, run("get stock\n", "--name", "us", "--dir", data), err.toString());
        assertTrue(out.toString().strip().endsWith("3"), out.toString());
    }

    @Test
    void memberThatIsGone_canBeRetired() throws Exception {
        Replica gone = Replica.builder("us").open();
        gone.counter("stock").increment(3);
        gone.deltasSince(replica.version()).forEach(replica::receive);
        assertEquals(1, replica.version().get(gone.id()));
        shell.execute("retire " + gone.id());
        assertEquals(0, replica.version().get(gone.id()));
        assertEquals("3", get("stock"));
        assertEquals(
                "no departed member is called asia; members lists names, stats identities", complaint("retire asia"));
    }

    @Test
    void rightsOfAReplicaThatIsGone_canBeReclaimed() throws Exception {
        Replica gone = Replica.builder("us").open();
        gone.boundedCounter("seats").increment(3);
        gone.deltasSince(replica.version()).forEach(replica::receive);
        shell.execute("retire " + gone.id());
        shell.execute("rights seats");
        shell.execute("reclaim " + gone.id());
        shell.execute("reclaim " + gone.id());
        assertEquals(List.of(gone.id() + " (no member): 3", "seats: reclaimed 3", gone.id() + " has no rights"), said);

        shell.execute("bounded seats dec 3");
        gone.boundedCounter("seats").decrement();
        gone.deltasSince(replica.version()).forEach(replica::receive);
        assertEquals("0, overdrawn by {" + gone.id() + "=1}", get("seats"));
        assertEquals("no departed member is called asia; rights NAME lists identities", complaint("reclaim asia"));
    }

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void memberThatHasTakenOverAnIdentity_isShownAndGuardedUnderItsName() throws Exception {
        Duration timeout = Duration.ofMinutes(2);
        replica.counter("visits").increment();
        Replica before = Replica.builder("before").open();
        ReplicaId identity = before.id();
        before.boundedCounter("seats").increment(3);
        before.parts().succession().handOver(replica.id());
        before.deltasSince(replica.version()).forEach(replica::receive);
        Replica pod = Replica.builder("pod").open();
        replica.parts().succession().passOn(pod.id());
        try (GossipNode other =
                GossipNode.builder(pod).seeds(node.address().toString()).start()) {
            assertTrue(other.awaitData(timeout));
            shell.execute("rights seats");
            assertTrue(said.get(0).startsWith(identity + " (pod, "), said::toString);
            assertTrue(complaint("reclaim " + identity).contains("is a live member"));
            assertThrows(IllegalStateException.class, () -> node.retire(identity));

            // A replica that has stopped hands no rights over.
            assertThrows(
                    OutOfMemoryError.class,
                    () -> pod.document("report").update(_ -> {
                        throw new OutOfMemoryError("Java heap space");
                    }));
            pod.close();
            while (node.members().stream()
                            .filter(member -> member.state().isPresent())
                            .count()
                    > 1) {
                node.awaitPeers(2, Duration.ofMillis(10));
            }
            shell.execute("retire pod");
            shell.execute("reclaim pod");
            assertEquals("seats: reclaimed 3", said.get(1));
        }
    }

    @Test
    void portInUse_isNamedAsTheCause() {
        String taken = node.address().toString();
        assertEquals(1, run("", "--name", "us", "--listen", taken));
        assertTrue(err.toString().contains("cannot listen on " + taken + ": Address already in use"), err.toString());
        String port = Integer.toString(node.address().port());
        assertEquals(1, run("", "--name", "us", "--inspect", port));
        assertTrue(
                err.toString().contains("cannot listen on port " + port + ": Address already in use"), err.toString());
    }

    @Test
    void scriptWithAMistake_endsThereWithItsLine() throws Exception {
        assertEquals(1, run("counter stock inc\ndance\ncounter stock inc\nget stock\n", "--name", "us"));
        assertEquals("", out.toString());
        assertTrue(
                err.toString()
                        .endsWith("crdt: line 2: unknown command dance; type help for a list" + System.lineSeparator()),
                err.toString());
    }

    @Test
    void wrongOptions_areOneLineAndAnExitCode() throws Exception {
        assertEquals(2, run(""));
        assertEquals(2, run("", "--name", "us", "--listen", "nowhere"));
        assertEquals(2, run("", "--name", "us", "--seeds", "localhost:1,b"));
        // The JDK refuses an address on an unknown interface without asking a resolver.
        assertEquals(2, run("", "--name", "us", "--seeds", "[::1%nowhere]:1"));
        assertTrue(err.toString().contains("the host ::1%nowhere cannot be found"), err.toString());
        assertEquals(
                2,
                run(
                        "",
                        "--name",
                        "us",
                        "--secret-file",
                        directory.resolve("none").toString()));
        assertEquals(2, run("", "--name", "us", "--listen", "203.0.113.1:4711"));
        Path secret = Files.writeString(directory.resolve("secret"), "short");
        assertEquals(1, run("", "--name", "us", "--secret-file", secret.toString()));
        assertEquals(7, err.toString().lines().count(), err.toString());
    }
}
