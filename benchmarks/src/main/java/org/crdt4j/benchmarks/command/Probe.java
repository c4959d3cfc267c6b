// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.change.ChangeProbe;
import org.crdt4j.benchmarks.checkout.CheckoutProbe;
import org.crdt4j.benchmarks.checkout.RestartProbe;
import org.crdt4j.benchmarks.curve.HeapProbe;
import org.crdt4j.benchmarks.delivery.BufferProbe;
import org.crdt4j.benchmarks.documents.DocumentsProbe;
import org.crdt4j.benchmarks.editors.EditorsProbe;
import org.crdt4j.benchmarks.editors.KeystrokesProbe;
import org.crdt4j.benchmarks.events.UpkeepProbe;
import org.crdt4j.benchmarks.everyday.BulkProbe;
import org.crdt4j.benchmarks.everyday.RecordsProbe;
import org.crdt4j.benchmarks.everyday.SketchProbe;
import org.crdt4j.benchmarks.everyday.SmallObjectsProbe;
import org.crdt4j.benchmarks.everyday.StartProbe;
import org.crdt4j.benchmarks.network.ClusterProbe;
import org.crdt4j.benchmarks.network.ConfirmProbe;
import org.crdt4j.benchmarks.network.PairProbe;
import org.crdt4j.benchmarks.operations.MessageProbe;
import org.crdt4j.benchmarks.recipes.RecipesProbe;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.requests.RequestsProbe;
import org.crdt4j.benchmarks.scale.ReplicaProbe;
import org.crdt4j.benchmarks.scale.StorageProbe;
import org.crdt4j.benchmarks.spaces.ClientsProbe;
import org.crdt4j.benchmarks.spaces.ManySpacesProbe;
import org.crdt4j.benchmarks.spaces.SpacesProbe;
import org.crdt4j.benchmarks.text.TextSizes;
import org.crdt4j.benchmarks.ways.WaysProbe;
import org.crdt4j.benchmarks.workload.AllocationProbe;
import org.crdt4j.benchmarks.workload.ElementHeapProbe;
import org.crdt4j.benchmarks.workload.SizeProbe;
import org.crdt4j.benchmarks.worst.WorstProbe;
import org.crdt4j.benchmarks.writes.MembersProbe;
import org.crdt4j.benchmarks.writes.WritesProbe;

/**
 * A program that measures sizes or times without JMH. Its first argument is the file for the results.
 *
 * @param title what it measures
 * @param main its class
 * @param arguments its arguments after the file
 * @param seconds the estimated time
 * @param heapMiB the heap of its process
 */
record Probe(String title, String main, List<String> arguments, double seconds, int heapMiB) {

    private static final int HEAP_MIB = 6 * 1024;

    /** Heap and bytes of all contenders: W7 and W8. */
    static final Probe SIZES = new Probe("bytes and heap", SizeProbe.class.getName(), List.of(), 30);
    /** The bytes that one operation allocates. */
    static final Probe ALLOCATION = new Probe("allocated bytes", AllocationProbe.class.getName(), List.of(), 25);
    /** The operations that wait in causal delivery. */
    static final Probe WAITING =
            new Probe("operations that wait", BufferProbe.class.getName(), List.of("" + 100_000), 15);

    /** Bytes and heap of a text. */
    static final Probe TEXTS = new Probe("bytes and heap of a text", TextSizes.class.getName(), List.of(), 15);

    /** The bytes of an encoded operation. */
    static final Probe MESSAGES = new Probe("bytes of operations", MessageProbe.class.getName(), List.of(), 4);

    /** The heap of one among a million elements. */
    static final Probe ELEMENTS =
            new Probe("heap of an element", ElementHeapProbe.class.getName(), List.of("1000000"), 60);

    /** The bytes of W13. */
    static final Probe CHANGES =
            new Probe("bytes for peers that are behind", ChangeProbe.class.getName(), List.of(), 10);

    /** The workloads of clients that the page on performance needs. */
    static final Probe CLIENTS = clients(List.of("paper", "reconnect", "relay", "crowd"));

    /** W11. */
    static final Probe PAIRS = new Probe("two nodes", PairProbe.class.getName(), List.of(), 66);
    /** Clusters of several libraries. */
    static final Probe CLUSTERS = new Probe("clusters", ClusterProbe.class.getName(), List.of(), 240);

    /** The processor time of a write at two nodes together. */
    static final Probe WRITES = new Probe("the processor time of writes", WritesProbe.class.getName(), List.of(), 80);

    /** Texts and a tree beside those of Loro and Yjs. */
    static final Probe DOCUMENTS = new Probe("texts and trees", DocumentsProbe.class.getName(), List.of(), 320);

    /** A write of each type in each way. */
    static final Probe WAYS = new Probe("each type in each way", WaysProbe.class.getName(), List.of(), 240);

    /** The upkeep of a fleet, and the first read of a feed. */
    static final Probe UPKEEP = new Probe("upkeep and first reads", UpkeepProbe.class.getName(), List.of(), 50);

    /** One write of many record keys. */
    static final Probe BULK = new Probe("bulk writes", BulkProbe.class.getName(), List.of(), 27);

    /** A distinct count beside that of Apache DataSketches. */
    static final Probe SKETCH = new Probe("sketches", SketchProbe.class.getName(), List.of(), 22);

    /** The heap of small plain objects. */
    static final Probe SMALL = new Probe("heap of small objects", SmallObjectsProbe.class.getName(), List.of(), 4);

    /** Records as documents and as the values of a map. */
    static final Probe RECORDS = new Probe("records", RecordsProbe.class.getName(), List.of(), 25);

    /** The first calls in a new JVM. */
    static final Probe START = new Probe("cold starts", StartProbe.class.getName(), List.of(), 50);

    /** Writes that wait for a peer. */
    static final Probe CONFIRMED = new Probe("confirmed writes", ConfirmProbe.class.getName(), List.of(), 50);
    /** Servers for editors: 2,000 and 20,000 pages, and 1,000 clients for ten seconds, in which Hocuspocus stores each document once. */
    static final Probe EDITORS = new Probe(
            "servers for editors", EditorsProbe.class.getName(), List.of("2000", "20000", "1000", "8", "5"), 100);

    /** The processor time of a keystroke at those servers. Most of the time goes to the warm-up. */
    static final Probe KEYSTROKES = new Probe(
            "the processor time of keystrokes",
            KeystrokesProbe.class.getName(),
            List.of("2000", "38000", "6000", "1000", "1000"),
            290);

    Probe(String title, String main, List<String> arguments, double seconds) {
        this(title, main, arguments, seconds, HEAP_MIB);
    }

    /** Returns the name of the file for its results, which differs for each list of arguments. */
    String fileName() {
        return Stream.concat(Stream.of(main), arguments.stream()).collect(Collectors.joining("-", "", ".json"));
    }

    /** Returns this probe with another estimate. */
    Probe taking(double newSeconds) {
        return new Probe(title, main, arguments, newSeconds, heapMiB);
    }

    /** Returns this probe with the last argument {@code brief}, which limits it to what the page on performance needs. */
    Probe briefly(double newSeconds) {
        List<String> all = Stream.concat(arguments.stream(), Stream.of("brief")).toList();
        return new Probe(title, main, all, newSeconds, heapMiB);
    }

    /** The heap and the disk of a checkout. */
    static Probe checkout(int ordersADay) {
        return new Probe("a checkout", CheckoutProbe.class.getName(), List.of("" + ordersADay), ordersADay / 50.0);
    }

    /** The restart of the checkout that {@link #checkout} has left. */
    static Probe restart(int ordersADay) {
        return new Probe(
                "the restart of what the part checkout has stored",
                RestartProbe.class.getName(),
                List.of("" + ordersADay),
                ordersADay / 300.0);
    }

    /** Two members of one library. */
    static Probe members(String contender) {
        return new Probe("two members", MembersProbe.class.getName(), List.of(contender), 100);
    }

    /** The slowest requests at the nodes of one library. */
    static Probe requests(String contender) {
        return new Probe(
                "the slowest requests of " + contender, RequestsProbe.class.getName(), List.of(contender), 460);
    }

    /** Three pods with the recipes, or with Redis. */
    static Probe recipes(String contender) {
        return new Probe("three pods of " + contender, RecipesProbe.class.getName(), List.of(contender), 240);
    }

    /** Some workloads of clients. */
    static Probe clients(List<String> workloads) {
        return new Probe("clients", ClientsProbe.class.getName(), workloads, 14 * workloads.size());
    }

    /** Some workloads of spaces. */
    static Probe spaces(List<String> workloads) {
        return new Probe("spaces", SpacesProbe.class.getName(), workloads, 11 * workloads.size());
    }

    /** Many spaces in a small heap. */
    static Probe manySpaces(int count, Measure time, Measure heap) {
        List<String> arguments = List.of("" + count, time.key(), heap.key());
        return new Probe(
                count + " spaces",
                ManySpacesProbe.class.getName(),
                arguments,
                count / 5_000.0,
                ManySpacesProbe.HEAP_MIB);
    }

    /** Heap, bytes and start of replicas of many objects. */
    static Probe replicas(List<String> sizes) {
        return new Probe("heap, bytes and start of a replica", ReplicaProbe.class.getName(), sizes, 45);
    }

    /** The cost of durable storage. */
    static Probe storage(int size) {
        return new Probe("durable storage", StorageProbe.class.getName(), List.of("" + size), 60);
    }

    /** Heap by size. */
    static Probe heapCurve(int largest) {
        return new Probe("heap by size", HeapProbe.class.getName(), List.of("" + largest), largest / 20_000.0);
    }

    /** Bytes and heap of the worst cases. */
    static Probe worstCases(int size) {
        return new Probe("bytes and heap of the worst cases", WorstProbe.class.getName(), List.of("" + size), 30);
    }
}
