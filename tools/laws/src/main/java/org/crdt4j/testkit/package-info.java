// SPDX-License-Identifier: Apache-2.0
/**
 * The laws that every replicated data type must obey, as checks in plain Java, for this project's types and for yours.
 *
 * <p>To test a type of your own, define the operations to try, how to perform them, and the expected value. For example, a high score,
 * where the higher of two concurrent ones wins, has a mutator {@code raise(long points)} that joins its own delta and returns it. With any
 * test framework, this is the complete test:
 *
 * <!-- snippet: own-laws -->
 * <pre>{@code
 * Subject<HighScore, LatticeValue<Optional<Long>>, ValueChange<Optional<Long>>, Long> subject = Subject.of(
 *                 HighScore.TYPE,
 *                 (random, score) -> random.nextLong(100), // what to try
 *                 HighScore::raise, // how to do it
 *                 history -> history.operations().max(Long::compare)) // the expected value
 *         .reporting((before, change) -> change.after()); // the reports to listeners
 *
 * Laws.of(subject).checkAll(1, 1_000); // seeds 1 to 1,000
 * }</pre>
 *
 * <p>Each seed determines a history of several replicas on a network that loses, repeats and reorders messages. If a law does not hold, a
 * {@link org.crdt4j.testkit.LawViolation} names the law, the seed, and the shortest history found. The type is {@code HighScore} in the
 * examples; docs/guide/own-types.md explains it, and how to use it in a replica.
 *
 * <p>Start at {@link org.crdt4j.testkit.Subject} and {@link org.crdt4j.testkit.Laws}; operation-based types use {@link
 * org.crdt4j.testkit.OperationLaws}. {@link org.crdt4j.testkit.CostLaws} checks that an operation costs what it changes, and
 * {@link org.crdt4j.testkit.TwinLaws} that compaction changes no value.
 */
@NullMarked
package org.crdt4j.testkit;

import org.jspecify.annotations.NullMarked;
