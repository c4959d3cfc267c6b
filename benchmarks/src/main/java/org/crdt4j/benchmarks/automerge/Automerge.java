// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.automerge;

import java.util.Optional;
import org.automerge.Document;
import org.crdt4j.benchmarks.subject.CounterSubject;
import org.crdt4j.benchmarks.subject.Library;
import org.crdt4j.benchmarks.subject.MapSubject;
import org.crdt4j.benchmarks.subject.SetSubject;

/**
 * Automerge through automerge-java: a document implemented in Rust, with memory outside the heap that must be released explicitly. A
 * counter is a field of a document, a set consists of the keys of one, a map is a document; each update is a separate transaction.
 * Documents keep their whole history. Strings are copied to and from Rust.
 */
public final class Automerge implements Library {

    /** Returns whether the native library is available for this system and can be loaded. */
    public static boolean loads() {
        try {
            new Document().free();
            return true;
        } catch (LinkageError | RuntimeException e) {
            return false;
        }
    }

    @Override
    public CounterSubject counter(int replica, int replicas) {
        return new AutomergeCounter(replica);
    }

    @Override
    public SetSubject set(int replica) {
        return new AutomergeSet(AutomergeDocument.empty(replica));
    }

    @Override
    public MapSubject map(int replica) {
        return new AutomergeMap(AutomergeDocument.empty(replica));
    }

    @Override
    public Optional<Object> reloadedSet(Object state) {
        return Optional.of(Document.load(((Document) state).save()));
    }
}
