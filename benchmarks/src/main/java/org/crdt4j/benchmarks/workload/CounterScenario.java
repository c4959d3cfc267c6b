// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.workload;

import org.crdt4j.benchmarks.subject.CounterSubject;
import org.crdt4j.benchmarks.subject.Library;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Two states of one counter, each ahead of the other on every second replica, with increments and decrements. */
@State(Scope.Benchmark)
public class CounterScenario {

    /** The implementation to measure. */
    @Param({"OURS", "FLOOR", "PEKKO", "KOFRE", "AUTOMERGE"})
    public Contender contender;

    /** The number of replicas that have counted. */
    @Param({"3", "64"})
    public int replicas;

    /** Ahead on even replicas. */
    CounterSubject left;
    /** Ahead on odd replicas. */
    Object right;

    /** Counts at every replica and creates the two states. */
    @Setup(Level.Trial)
    public void build() {
        Library library = contender.library();
        left = library.counter(0, replicas);
        CounterSubject other = library.counter(1, replicas);
        for (int i = 0; i < replicas; i++) {
            CounterSubject replica = library.counter(i, replicas);
            replica.add(100 + i);
            replica.add(-10 - i);
            Object early = replica.state();
            replica.add(7);
            replica.add(-3);
            Object late = replica.state();
            left.join(i % 2 == 0 ? late : early);
            other.join(i % 2 == 0 ? early : late);
        }
        right = other.state();
    }

    /** Increments the left side. */
    public Object increment() {
        return left.increment();
    }

    /** Returns the state of the left side. */
    public Object state() {
        return left.state();
    }

    /** Returns the value of both states after a join. */
    long expected() {
        return replicas * (100L - 10 + 7 - 3);
    }
}
