// SPDX-License-Identifier: Apache-2.0
/**
 * Takes the heap away from real processes for a moment. A {@code Service} runs a {@code Part} of the library under a {@code Load}, and the
 * test keeps its {@code Ledger}. A {@code Run} has two services: the {@code Child}, whose heap is taken, and a healthy peer. Its
 * {@code Scene} says what they run, and what else has to work afterwards.
 */
package org.crdt4j.checks.shortages;
