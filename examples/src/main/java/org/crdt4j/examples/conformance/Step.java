// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.conformance;

import java.util.List;
import java.util.Map;
import org.crdt4j.causality.CausalOrder;
import org.jspecify.annotations.Nullable;

/** An action or an expectation of a case. */
sealed interface Step {

    /** An expectation; it changes nothing. */
    sealed interface Assertion extends Step {}

    /** A local operation. */
    record Perform(
            String replica, Operation operation, @Nullable String label, boolean mustBeRefused, boolean mayBeRefused)
            implements Step {}

    /** A replica receives the whole state of another, or a snapshot. */
    record Merge(String from, String to) implements Step {}

    /** A replica receives the delta of one labelled operation. */
    record Deliver(String label, String to) implements Step {}

    /** The state of a replica is stored under a name. */
    record Snapshot(String of, String as) implements Step {}

    /** Replicas exchange whole states until nothing is new. */
    record Sync(List<String> replicas) implements Step {}

    /** The value of each replica is one of the allowed ones. */
    record Expect(Map<String, List<Object>> allowed) implements Assertion {}

    /** All replicas have the same value. */
    record ExpectEqual(List<String> replicas) implements Assertion {}

    /** An empty replica that receives these states has one of the allowed values, whatever the order. */
    record Fold(List<String> states, List<Object> allowed) implements Assertion {}

    /** Two states have this causal relation. */
    record Order(String a, String b, CausalOrder is) implements Assertion {}

    /** The list of each replica has exactly these items, with these pairs in order. */
    record ExpectFeed(Map<String, Feed> feeds) implements Assertion {}

    /** The expected content of a feed. */
    record Feed(List<Object> items, List<List<Object>> before) {}
}
