// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.documents.DocumentsProbe;
import org.crdt4j.benchmarks.everyday.RecordsProbe;
import org.crdt4j.benchmarks.everyday.SmallObjectsProbe;
import org.crdt4j.benchmarks.large.ColdProbe;
import org.crdt4j.benchmarks.network.PairProbe;
import org.crdt4j.benchmarks.operations.MessageProbe;
import org.crdt4j.benchmarks.recipes.RecipesProbe;
import org.crdt4j.benchmarks.recipes.RedisServer;
import org.crdt4j.benchmarks.report.Cell;
import org.crdt4j.benchmarks.report.Page;
import org.crdt4j.benchmarks.report.Template;
import org.crdt4j.benchmarks.requests.RequestsProbe;
import org.crdt4j.benchmarks.scale.ReplicaProbe;
import org.crdt4j.benchmarks.scale.StorageProbe;
import org.crdt4j.benchmarks.ways.WaysProbe;
import org.crdt4j.benchmarks.workload.ElementHeapProbe;
import org.crdt4j.benchmarks.workload.SizeProbe;
import org.crdt4j.benchmarks.writes.WritesProbe;

/** The pages with figures of the library, and the parts that measure them. */
public final class LibrarySuite {

    private static final Peer PEKKO = Peer.maven("Pekko", LibrarySuite.class);
    private static final Peer KOFRE = Peer.maven("Kofre", LibrarySuite.class);
    private static final Peer AUTOMERGE = Peer.maven("automerge-java", LibrarySuite.class);
    private static final Peer HAZELCAST = Peer.maven("Hazelcast", LibrarySuite.class);

    private LibrarySuite() {}

    /** Reads the templates, and returns the suite. */
    public static Suite create() throws IOException {
        Template readme = new Template(
                readmeTable().text() + "\n" + template("readme-costs").text());
        List<Page> pages = List.of(
                new Page("docs/reference/performance.md", template("performance"), true),
                new Page("benchmarks/ways.md", template("ways"), true),
                new Page("README.md", readme, false),
                new Page("docs/recipes/README.md", template("recipes"), false));
        List<Part> parts = new ArrayList<>(partsWithJmh(pages));
        parts.addAll(partsWithoutJmh(pages));
        return new Suite("./crdt bench", "benchmarks/results", pages, parts);
    }

    static Template readmeTable() throws IOException {
        return template("readme-table");
    }

    private static Template template(String name) throws IOException {
        return Template.read(Template.class, name + ".md.in");
    }

    private static List<Part> partsWithJmh(List<Page> pages) {
        return List.of(
                Part.of("readme", 5, pages, "W1.*\\.increment.*|W3SetAdd.*|W6Map.putAtSize")
                        .withPeers(PEKKO, KOFRE, AUTOMERGE),
                Part.of("merges", 11, pages, "W4SetJoin.*|W6Map.apply|ReceivedState.*|wire-.*")
                        .withEffort(Effort.warmingUp(4))
                        .withProbes(Probe.of(SizeProbe.class))
                        .withPeers(PEKKO, KOFRE, AUTOMERGE),
                Part.of("operations", 5, pages, "OperationCosts.*|op-\\w+-bytes")
                        .withEffort(Effort.warmingUp(4))
                        .withProbes(Probe.of(MessageProbe.class))
                        .withPeers(PEKKO),
                // The peers run the most code, which the JVM needs longer to compile.
                Part.of("service", 10, pages, "W14Service.*")
                        .withEffort(cell -> Effort.warmingUp(cell.contender().equals(Cell.OURS) ? 6 : 12)
                                .apply(cell))
                        .withPeers(PEKKO, HAZELCAST),
                Part.of("records", 8, pages, "(Record|Table|Replica)Jobs.*|record-.*|cold-.*")
                        .withEffort(cell -> cell.contender().equals(Cell.OURS)
                                ? new Effort(1, 24, 4, 500, 2_048)
                                : new Effort(1, 2, 3, 500, 2_048))
                        .withProbes(Probe.of(RecordsProbe.class), Probe.of(ColdProbe.class)),
                Check.part());
    }

    private static List<Part> partsWithoutJmh(List<Page> pages) {
        return List.of(
                Part.of("ways", 4, pages, "way-.*").withProbes(Probe.of(WaysProbe.class)),
                Part.of("memory", 1, pages, "(op-)?(element|entry)-heap|plain-.*")
                        .withProbes(Probe.of(ElementHeapProbe.class, "1000000"), Probe.of(SmallObjectsProbe.class))
                        .withPeers(PEKKO),
                Part.of("objects", 1, pages, "object-.*|stored-.*")
                        .withProbes(Probe.of(ReplicaProbe.class, "100000"), Probe.of(StorageProbe.class, "100000")),
                Part.of("texts", 6, pages, "session-.*|moved-tree-.*")
                        .withProbes(Probe.of(DocumentsProbe.class))
                        .withPeers(
                                Peer.npm("Loro", DocumentsProbe.class, "loro-crdt"),
                                Peer.npm("Yjs", DocumentsProbe.class, "yjs")),
                Part.of("gossip", 2, pages, "pair-.*|write-cost.*")
                        .withProbes(Probe.of(PairProbe.class), Probe.of(WritesProbe.class)),
                Part.of("requests", 38, pages, "request-.*|quiet-.*")
                        .withProbes(forEach(RequestsProbe.class, "OURS", "HAZELCAST", "FLOOR", "CASES", "PEKKO"))
                        .withPeers(PEKKO, HAZELCAST),
                Part.of("recipes", 12, pages, "recipe-.*")
                        .withProbes(forEach(RecipesProbe.class, "OURS", "ZGC", "REDIS"))
                        .withPeers(new Peer("Redis", RedisServer::version), Peer.maven("Jedis", LibrarySuite.class)));
    }

    private static Probe[] forEach(Class<?> main, String... contenders) {
        return Stream.of(contenders).map(contender -> Probe.of(main, contender)).toArray(Probe[]::new);
    }
}
