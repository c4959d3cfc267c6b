// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions;

import java.io.IOException;
import java.util.List;
import org.crdt4j.benchmarks.command.BenchCommand;
import org.crdt4j.benchmarks.command.Part;
import org.crdt4j.benchmarks.command.Peer;
import org.crdt4j.benchmarks.command.Probe;
import org.crdt4j.benchmarks.command.Suite;
import org.crdt4j.benchmarks.extensions.editors.EditorsProbe;
import org.crdt4j.benchmarks.extensions.editors.KeystrokesProbe;
import org.crdt4j.benchmarks.extensions.spaces.ClientsProbe;
import org.crdt4j.benchmarks.extensions.spaces.ManySpacesProbe;
import org.crdt4j.benchmarks.extensions.spaces.SpacesProbe;
import org.crdt4j.benchmarks.report.Page;
import org.crdt4j.benchmarks.report.Template;

/** Runs {@code crdt bench --extensions}, which measures and writes the page on the performance of the extensions. */
public final class ExtensionsBench {

    private ExtensionsBench() {}

    /** Runs the command. The arguments are the root of the repository, and then those that follow {@code --extensions}. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        BenchCommand.runAndExit(suite(), arguments);
    }

    /** Reads the template, and returns the suite. */
    public static Suite suite() throws IOException {
        List<Page> pages = List.of(new Page(
                "extensions/docs/performance.md", Template.read(ExtensionsBench.class, "performance.md.in"), true));
        List<Part> parts = List.of(
                Part.of("spaces", 2, pages, "spaces-.*")
                        .withProbes(
                                Probe.of(SpacesProbe.class),
                                new Probe(ManySpacesProbe.class, ManySpacesProbe.HEAP_MIB, List.of("100000"))),
                Part.of("clients", 1, pages, "clients-.*").withProbes(Probe.of(ClientsProbe.class)),
                Part.of("editors", 7, pages, "editors-.*")
                        .withProbes(
                                // In the ten seconds of typing, Hocuspocus stores each document once.
                                Probe.of(EditorsProbe.class, "2000", "20000", "1000", "8", "5"),
                                Probe.of(KeystrokesProbe.class, "2000", "38000", "6000", "1000", "1000"))
                        .withPeers(
                                Peer.npm("Hocuspocus", EditorsProbe.class, "@hocuspocus/server"),
                                Peer.npm("@y/websocket-server", EditorsProbe.class, "@y/websocket-server")),
                Part.of("cache", 1, pages, "CacheHit.*").withPeers(Peer.maven("Caffeine", ExtensionsBench.class)));
        return new Suite("./crdt bench --extensions", "extensions/benchmarks/results", pages, parts);
    }
}
