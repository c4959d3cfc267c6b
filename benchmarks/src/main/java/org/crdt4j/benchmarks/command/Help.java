// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

/** The output of {@code crdt bench --help}. */
final class Help {

    static final String TEXT = """
        usage: crdt bench [TASK] [--quick | --smoke] [OPTIONS]

        Measures this library beside plain collections (the floor) and beside other libraries (the peers), prints the
        tables, and replaces the result of the task; with --only, just those rows. The results of --page and of the
        workloads go to benchmarks/results; all others, and reports with pictures, to benchmarks/target/results.

        Tasks (without one: the workloads W1 to W9, moves in a tree, texts)
          --readme         measures and prints the table of the README, in about four minutes; stores nothing
          --page           measures and rewrites the pages on performance, in 25 minutes or more; the parts for --only:
                           readme, repeat (a second run of its rows), libraries, objects, nodes, cache, spaces, clients,
                           editors, and those that are measured only if they are named: bulk, sketch, small, records
                           (half a minute each at most), start, memory, upkeep, writes, confirmed (about a minute each),
                           ways (each type in each way, beside the last release; four), members, checkout, keystrokes,
                           documents (three to six), plain, received, operations (five to ten), recipes (eight; needs
                           redis-server), service, events (12 to 16), requests (38), and restart (one), which opens what
                           checkout has stored; --only all measures every part
          --curves         cost by elements (1,000 to 10,000,000), replicas (3 to 10,000), bytes of a value (1 to 64 KiB)
          --worst          worst cases beside benign ones of the same size
          --replica        a replica of 1,000 to 1,000,000 objects (W10), and durable storage; seven minutes
          --updates        one update through a replica (W12), beside the last release; about four minutes
          --changes        one change of a large object (W13), beside the last release; under five minutes
          --service        reads and writes of request threads (W14), beside the last release, Pekko and Hazelcast;
                           ten minutes
          --network        nodes on loopback sockets (W11, clusters, confirmed writes), in under six minutes
          --spaces         spaces on a private PostgreSQL, beside plain JDBC, in under 90 seconds; with --only million,
                           a million spaces in 256 MB of heap instead, in a few minutes
          --clients        clients of spaces over WebSockets, and history, in about a minute; needs PostgreSQL
          --editors        the server for Yjs editors beside Hocuspocus and y-websocket, in about seven minutes; needs npm
          --check          ours and the floor at 1,000 elements; fails if a ratio is 1.6 times the stored one, and
                           beyond the noise, or if a read or a write of a replica allocates more than its limit
          --docs           measures nothing; generates the page and the reports from the stored results
          --help           this text

        Length
          (none)           two forks, one million elements; an hour or more with all peers
          --quick          under ten minutes on an idle machine of two cores; wide error bars
          --smoke          each benchmark once at its smallest size, within this process, to test that it runs;
                           stored only if --out is given

        Options
          --only NAMES     workloads (W3, W3m, W6, W9, tree, text) or sections (workloads, elements, worst, ...), separated by commas
          --jdk DIR        the JDK to measure; default: the one that runs this command
          --jdbc URL       your PostgreSQL for --clients, --spaces or --page, in a schema that is created and dropped
          --warmup N       makes each warm-up of JMH N times as long, for a machine on which the JVM compiles slowly
          --machine TEXT   description of the machine in the results; default: cores, memory, system
          --out DIR        where to write instead; the page of the repository stays as it is

        Do not use the machine during a run. Progress is printed to standard error, tables to standard output.
        Exit code: 0 done, 1 failed or slower than before, 2 wrong usage.
        """;

    private Help() {}
}
