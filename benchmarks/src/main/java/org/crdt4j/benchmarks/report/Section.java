// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

/** The sections of the reports, each with the kind of run that measures it. */
public enum Section {
    /** W1 to W8. */
    WORKLOADS(Kind.WORKLOADS, "Times the floor"),
    /** W9. */
    DELIVERY(Kind.WORKLOADS, "Causal delivery"),
    /** Moves in a tree. */
    TREE(Kind.WORKLOADS, "Moves in a tree"),
    /** A recorded editing session. */
    TEXT(Kind.WORKLOADS, "A paper, as it was typed"),
    /** A set with an increasing number of elements. */
    ELEMENTS(Kind.CURVES, "A set of N elements"),
    /** An increasing number of replicas. */
    REPLICAS(Kind.CURVES, "N replicas"),
    /** Values of increasing length. */
    VALUES(Kind.CURVES, "A map with values of N bytes"),
    /** Heap by elements or replicas. */
    HEAP(Kind.CURVES, "Heap"),
    /** Adversarial or unlucky histories. */
    WORST(Kind.WORST, "Times the benign case"),
    /** W10: a replica with an increasing number of objects. */
    OBJECTS(Kind.REPLICA, "A replica of N objects (W10)"),
    /** W12: one update through a handle, or received from a peer. */
    UPDATES(Kind.UPDATES, "One update through a replica (W12)"),
    /** W13: one small change of a large object. */
    CHANGES(Kind.CHANGES, "One change of a large object (W13)"),
    /** W14: the reads and writes of request threads. */
    SERVICE(Kind.SERVICE, "Time of an operation, for N threads together (W14)"),
    /** A replica with durable storage. */
    STORAGE(Kind.REPLICA, "Durable storage"),
    /** W11. */
    PAIR(Kind.NETWORK, "Two nodes on loopback sockets"),
    /** Larger clusters, compared with another library. */
    CLUSTER(Kind.NETWORK, "Clusters on loopback sockets"),
    /** Writes that wait for a peer. */
    CONFIRMED(Kind.NETWORK, "Writes that one of two peers has confirmed"),
    /** Clients of spaces, and history. */
    CLIENTS(Kind.CLIENTS, "Clients and history"),
    /** Spaces in a database. */
    SPACES(Kind.SPACES, "Spaces on PostgreSQL"),
    /** The operation-based counter, set and map. */
    OPERATIONS(Kind.PAGE, "An operation at its sender and at a receiver"),
    /** The heap of an element in a large set or map. */
    MEMORY(Kind.PAGE, "The heap of one among N elements"),
    /** Objects that an application stores and merges by itself. */
    PLAIN(Kind.PAGE, "A plain set"),
    /** States that arrive as bytes. */
    RECEIVED(Kind.PAGE, "A received state"),
    /** Two nodes beside two members of Hazelcast. */
    MEMBERS(Kind.PAGE, "Two members of a cluster"),
    /** The delays of requests at the nodes of a cluster. */
    REQUESTS(Kind.PAGE, "The slowest requests"),
    /** The recipes beside Redis. */
    RECIPES(Kind.PAGE, "The recipes at the sizes of a service"),
    /** The classes for late events. */
    EVENTS(Kind.PAGE, "An event among N live entries"),
    /** The calls of those classes that look at all entries. */
    UPKEEP(Kind.PAGE, "The upkeep and the first read of N entries"),
    /** The checkout of the examples. */
    CHECKOUT(Kind.PAGE, "A checkout with N orders a day"),
    /** The restart of that checkout. */
    RESTART(Kind.PAGE, "The restart of a checkout with N orders a day"),
    /** The processor time of a write at two nodes together. */
    WRITES(Kind.PAGE, "One of N writes a second, at both nodes"),
    /** Texts and trees beside those of Loro and Yjs. */
    DOCUMENTS(Kind.PAGE, "A text or a tree after N edits"),
    /** A write of each type in each way, beside the last release. */
    WAYS(Kind.PAGE, "A write to an object of N elements"),
    /** One write of many entries. */
    BULK(Kind.PAGE, "A bulk write of N record keys"),
    /** A distinct count beside that of Apache DataSketches. */
    SKETCH(Kind.PAGE, "An element of a sketch"),
    /** The heap of small plain objects. */
    SMALL_OBJECTS(Kind.PAGE, "A small plain object"),
    /** A record as a document and as the value of a map. */
    RECORDS(Kind.PAGE, "A record"),
    /** The first calls in a new JVM. */
    START(Kind.PAGE, "A cold start"),
    /** The cache of the Spring Boot starter. */
    CACHE(Kind.PAGE, "A cache hit"),
    /** Our server for Yjs beside those of npm. */
    EDITORS(Kind.EDITORS, "Servers for Yjs editors"),
    /** The processor time of a keystroke at those servers. */
    KEYSTROKES(Kind.EDITORS, "A keystroke at servers for Yjs editors"),
    /** An increasing number of nodes, on virtual time. */
    SIMULATED(Kind.SIMULATED, "A simulated cluster of N nodes");

    private final Kind kind;
    private final String title;

    Section(Kind kind, String title) {
        this.kind = kind;
        this.title = title;
    }

    /** Returns the kind of run that measures it. */
    public Kind kind() {
        return kind;
    }

    /** Returns the title of its picture or table. */
    String title() {
        return title;
    }

    /** The suites; each has its own file. */
    public enum Kind {
        /** The page on performance, which also has figures of the other suites. */
        PAGE,
        /** A second run of the README's cells, which the page compares with the first. */
        REPEAT,
        /** The table of workloads, with peers. */
        WORKLOADS,
        /** Cost by size. */
        CURVES,
        /** Worst cases. */
        WORST,
        /** Many objects, in memory and in durable storage. */
        REPLICA,
        /** Single updates through a replica. */
        UPDATES,
        /** Small changes of large objects. */
        CHANGES,
        /** Reads and writes of request threads. */
        SERVICE,
        /** Nodes on real sockets. */
        NETWORK,
        /** Clients of spaces, and history. */
        CLIENTS,
        /** Spaces on PostgreSQL. */
        SPACES,
        /** Servers for Yjs editors. */
        EDITORS,
        /** Nodes on virtual time; a test in crdt-net generates the figures. */
        SIMULATED;

        /** Returns whether the pages on performance are generated from its result. */
        public boolean isForThePages() {
            return this == PAGE || this == REPEAT;
        }
    }
}
