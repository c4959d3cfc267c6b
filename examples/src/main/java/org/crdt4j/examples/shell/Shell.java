// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shell;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.error.CrdtException;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.MemberStatus;
import org.crdt4j.net.node.NodeStats;
import org.crdt4j.replica.Explanation;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Subscription;

/** Executes commands on a replica and its node, one per line. Used by one thread; other threads print the watched changes. */
final class Shell implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String NOTHING = "(nothing)";
    private static final List<String> OTHERS = List.of(
            "get",
            "names",
            "dump",
            "watch",
            "unwatch",
            "members",
            "retire",
            "rights",
            "reclaim",
            "stats",
            "explain",
            "await",
            "await-peers",
            "help",
            "quit");

    private final Replica replica;
    private final GossipNode node;
    private final Consumer<String> out;
    private final Map<String, Subscription> watched = new HashMap<>();

    /**
     * Creates a shell.
     *
     * @param replica the replica to read and change
     * @param out receives output lines, also from other threads
     */
    Shell(Replica replica, GossipNode node, Consumer<String> out) {
        this.replica = replica;
        this.node = node;
        this.out = line -> out.accept(PrintableText.escape(line)); // peers choose names and values
    }

    /**
     * Executes a command.
     *
     * @param line the command; blank lines and lines that begin with # are ignored
     * @return false after {@code quit}
     * @throws ShellException if it fails
     */
    boolean execute(String line) throws ShellException {
        List<String> words = words(line);
        if (words.isEmpty() || words.get(0).startsWith("#")) {
            return true;
        }
        String command = words.get(0);
        List<String> rest = words.subList(1, words.size());
        try {
            Optional<Kind> kind = Kind.named(command);
            if (kind.isPresent()) {
                update(kind.get(), rest);
                return true;
            }
            return executeOther(command, rest);
        } catch (CrdtException | IllegalArgumentException | IllegalStateException | ArithmeticException e) {
            throw new ShellException(String.valueOf(e.getMessage()));
        } catch (UncheckedIOException e) {
            throw new ShellException(e.getMessage() + "; the change may not be stored");
        }
    }

    private static List<String> words(String line) {
        return Arrays.stream(line.strip().split("\\s+"))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private void update(Kind kind, List<String> rest) throws ShellException {
        if (rest.size() < 2 || !kind.update(replica, rest.get(0), rest.get(1), rest.subList(2, rest.size()))) {
            throw new ShellException("usage: " + kind.label() + " NAME " + kind.usage());
        }
    }

    private boolean executeOther(String command, List<String> rest) throws ShellException {
        switch (command) {
            case "get" -> out.accept(shown(one(command, rest)));
            case "names" -> replica.names("").forEach(out);
            case "dump" -> JsonDump.write(replica, rest.isEmpty() ? "" : one(command, rest), out);
            case "watch" -> watch(one(command, rest));
            case "unwatch" -> unwatch(one(command, rest));
            case "members" -> node.members().stream().map(Shell::line).sorted().forEach(out);
            case "retire" -> retire(one(command, rest));
            case "rights" -> new RightsCommands(replica, node, out).show(one(command, rest));
            case "reclaim" -> new RightsCommands(replica, node, out).reclaim(one(command, rest));
            case "stats" -> stats();
            case "explain" -> explain(one(command, rest));
            case "await" -> await(rest);
            case "await-peers" -> awaitPeers(one(command, rest));
            case "help" -> help();
            case "quit", "exit" -> {
                return false;
            }
            default -> throw new ShellException("unknown command " + command + "; type help for a list");
        }
        return true;
    }

    private static String one(String command, List<String> rest) throws ShellException {
        if (rest.size() != 1) {
            throw new ShellException(command + " needs one word");
        }
        return rest.get(0);
    }

    private Kind kind(String name) throws ShellException {
        if (!replica.names().contains(name)) {
            throw new ShellException("there is no object " + name);
        }
        return Kind.of(replica, name)
                .orElseThrow(() -> new ShellException(name + " is of a type that this shell does not show"));
    }

    /* An empty object may have been removed, so an unknown name is not an error. */
    private String shown(String name) throws ShellException {
        return replica.names().contains(name) ? kind(name).show(replica, name) : NOTHING;
    }

    /* The object need not exist yet. */
    private void watch(String name) {
        Subscription subscription = replica.onChange(name, event -> {
            if (event.name().equals(name)) { // the subscription also covers names with this prefix
                out.accept(name + ": " + PrintableText.of(event.change()) + (event.local() ? "" : " (from a peer)"));
            }
        });
        Subscription before = watched.put(name, subscription);
        if (before != null) {
            before.close();
        }
    }

    private void unwatch(String name) throws ShellException {
        Subscription subscription = watched.remove(name);
        if (subscription == null) {
            throw new ShellException(name + " is not watched");
        }
        subscription.close();
    }

    static String line(MemberStatus member) {
        return String.format("%-16s %-8s %s", PrintableText.escape(member.name()), member.state(), member.address());
    }

    /* Departed members are removed from the list after a while; the version in stats still has their identity. */
    private void retire(String who) throws ShellException {
        List<ReplicaId> gone = new ArrayList<>(node.members().stream()
                .filter(member -> member.id().toString().equals(who)
                        || (PrintableText.escape(member.name()).equals(who)
                                && !member.state().isPresent()))
                .map(MemberStatus::id)
                .toList());
        replica.version().origins().stream()
                .filter(origin -> origin.toString().equals(who))
                .forEach(gone::add);
        if (gone.isEmpty()) {
            throw new ShellException("no departed member is called " + who + "; members lists names, stats identities");
        }
        gone.forEach(node::retire);
    }

    private void stats() {
        NodeStats stats = node.stats();
        out.accept("objects        " + replica.names().size());
        out.accept("version        " + replica.version());
        out.accept("peers          " + node.peers().size());
        out.accept("bytes in, out  " + stats.bytesIn() + ", " + stats.bytesOut());
        out.accept("refused        " + stats.rejects());
        out.accept("refused by     " + stats.rejectedBy());
        out.accept("divergences    " + replica.stats().divergences());
    }

    private void explain(String name) throws ShellException {
        Explanation explanation =
                replica.explain(name).orElseThrow(() -> new ShellException("there is no object " + name));
        explanation.toString().lines().forEach(out);
    }

    /** Waits for a value, for scripts that depend on a peer. */
    private void await(List<String> words) throws ShellException {
        if (words.size() < 2) {
            throw new ShellException("await needs a name and a value");
        }
        String name = words.get(0);
        String value = String.join(" ", words.subList(1, words.size()));
        var holds = new CountDownLatch(1);
        Runnable look = () -> {
            if (value.equals(valueOf(name))) {
                holds.countDown();
            }
        };
        Subscription looking = replica.onChange(name, first -> look.run(), change -> look.run());
        try {
            if (!holds.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new ShellException(name + " did not become " + value + " within " + TIMEOUT.toSeconds()
                        + " s; it is " + valueOf(name));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ShellException("interrupted");
        } finally {
            looking.close();
        }
    }

    private String valueOf(String name) {
        return replica.names().contains(name)
                ? Kind.of(replica, name).map(kind -> kind.show(replica, name)).orElse("(of another type)")
                : NOTHING;
    }

    private void awaitPeers(String count) throws ShellException {
        int peers;
        try {
            peers = Integer.parseInt(count);
        } catch (NumberFormatException e) {
            throw new ShellException("not a number: " + count);
        }
        if (!node.awaitPeers(peers, TIMEOUT)) {
            throw new ShellException("there are " + node.peers().size() + " peers and not " + peers + " after "
                    + TIMEOUT.toSeconds() + " s");
        }
    }

    private void help() {
        for (Kind kind : Kind.values()) {
            out.accept("  " + kind.label() + " NAME " + kind.usage());
        }
        out.accept("  get NAME              print the value");
        out.accept("  names                 list all objects");
        out.accept("  dump [PREFIX]         print all objects as JSON, or those with a prefix");
        out.accept("  watch NAME            print changes from now on; unwatch NAME stops it");
        out.accept("  explain NAME          print the metadata behind the value");
        out.accept("  members               list the members and their states");
        out.accept("  retire NAME           remove a permanently departed member from the versions; its data stays");
        out.accept("  rights NAME           list who has the rights of a bounded counter");
        out.accept(
                "  reclaim NAME          take the rights of a departed member or an identity, in all bounded counters");
        out.accept("  stats                 print traffic and refused messages");
        out.accept("  await NAME VALUE      wait until get NAME prints VALUE, for scripts");
        out.accept("  await-peers N         wait until N peers are connected");
        out.accept("  quit                  leave the cluster and exit, as at the end of the input");
    }

    /**
     * Returns completions for the last word of a line.
     *
     * @param words the words before it
     * @return all candidates, whatever has been typed of the last word
     */
    List<String> candidates(List<String> words) {
        if (words.isEmpty()) {
            List<String> commands = new ArrayList<>(
                    Arrays.stream(Kind.values()).map(Kind::label).toList());
            commands.addAll(OTHERS);
            return commands;
        }
        Optional<Kind> kind = Kind.named(words.get(0));
        if (words.size() == 1) {
            return replica.names().stream()
                    .filter(name -> kind.isEmpty() || kind.equals(Kind.of(replica, name)))
                    .filter(PrintableText::isPrintable)
                    .sorted()
                    .toList();
        }
        return words.size() == 2 && kind.isPresent() ? kind.get().verbs() : List.of();
    }

    @Override
    public void close() {
        watched.values().forEach(Subscription::close);
        watched.clear();
    }
}
