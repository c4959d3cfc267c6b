// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

/**
 * What the application does about a decided case, a refund, or a served or oversold order. It runs on the thread that calls {@code upkeep},
 * under no lock of the library.
 *
 * <p>An action runs <b>at least once</b>. One of the replicas that call {@code upkeep} runs all actions of an object,
 * so without failures each runs once. If that replica stops running actions, another takes over after
 * about a minute, or after two periods of the upkeep if that is longer. An action can therefore run again after a crash,
 * on both sides of a partition, or if it takes over a minute.
 *
 * <p>New actions run before those that have failed. The next upkeep tries a failed one again. After further failures it
 * waits for 2 seconds, and twice as long each time, up to 5 minutes. It does not wait if the clock has not advanced
 * since its last attempt began, as in a test with a fixed clock. Each replica counts its own failures. An upkeep
 * returns when failures have taken a minute, and the next one goes on with the remaining actions.
 *
 * @param <T> what the action is about
 */
@FunctionalInterface
public interface Action<T> {

    /**
     * Runs the action.
     *
     * @param key is the same at all replicas and in each repetition; use it as the primary key of an outbox table. It
     *     begins with the name of the object, so add the name of the space if several spaces use that name
     * @throws Exception if the action has failed; that is logged, and a later {@code upkeep} tries again
     */
    void run(String key, T subject) throws Exception;
}
