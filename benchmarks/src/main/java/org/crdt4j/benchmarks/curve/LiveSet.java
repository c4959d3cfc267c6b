// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.curve;

import java.util.Arrays;
import org.crdt4j.benchmarks.subject.Elements;
import org.crdt4j.benchmarks.subject.Library;
import org.crdt4j.benchmarks.subject.SetSubject;
import org.crdt4j.benchmarks.workload.Contender;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * A set filled by three replicas, and another replica that adds to it. There are enough elements that those of one invocation are no longer
 * cached when they are used again.
 */
@State(Scope.Benchmark)
public class LiveSet {

    /** The number of operations per invocation. */
    static final int BATCH = 50;

    private static final int MIN = 1_000;
    private static final int MAX = 100_000;
    private static final int AUTHOR = 3;

    /** The implementation to measure. */
    @Param({"OURS", "FLOOR"})
    public Contender contender;

    /** Elements in the set. */
    @Param("1000")
    public int size;

    SetSubject set;
    private String[] elements;
    private String[] others;
    private SetSubject author;
    private int next;
    private int probe;

    /** Fills the set. */
    @Setup(Level.Trial)
    public void build() {
        Library library = contender.library();
        elements = Elements.base(size);
        others = Elements.extra(Math.max(MIN, Math.min(size, MAX)));
        set = filled(library, elements, AUTHOR);
        author = library.set(AUTHOR);
    }

    /** Returns replica 0 of a set in which replica i mod {@code replicas} has added element i. */
    static SetSubject filled(Library library, String[] elements, int replicas) {
        SetSubject first = library.set(0);
        for (int i = 0; i < elements.length; i += replicas) {
            first.add(elements[i]);
        }
        for (int replica = 1; replica < replicas; replica++) {
            SetSubject other = library.set(replica);
            for (int i = replica; i < elements.length; i += replicas) {
                other.add(elements[i]);
            }
            first.join(other.state());
        }
        return first;
    }

    /** Returns the elements of the next invocation, which are currently absent. */
    String[] batch() {
        next = (next + BATCH) % others.length;
        return Arrays.copyOfRange(others, next, next + BATCH);
    }

    /** Returns one delta per element, made by a replica that has never received the set. */
    Object[] deltas(String[] batch) {
        Object[] deltas = new Object[batch.length];
        for (int i = 0; i < batch.length; i++) {
            deltas[i] = author.add(batch[i]);
            author.remove(batch[i]);
        }
        return deltas;
    }

    /** Removes the elements again. */
    void forget(String[] batch) {
        for (String element : batch) {
            set.remove(element);
        }
    }

    /** Returns a present element, far from the previous one. */
    String present() {
        probe = (int) ((probe + 7_919L) % elements.length);
        return elements[probe];
    }
}
