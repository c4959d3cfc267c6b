// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/** A gossip node of any version with the four classes for late events, behind an interface that has only types of the JDK. */
public interface AnyEventNode {

    void start(Path directory, String name, InstantSource clock, List<String> seeds);

    String address();

    /**
     * Records an event.
     *
     * @param call the name of the method, or {@code erase} for the deletion of a post
     * @param detail the service, the parent or the article
     */
    void record(String call, String id, String detail, int number, Instant time);

    /** Does the upkeep of all four, and returns the keys of the actions that have run. */
    List<String> upkeep(Instant completeAsOf);

    Instant completeAsOf(List<String> names);

    /** Returns the positions, the posts, the units of an article, and the cases and orders with some IDs. */
    List<String> shown(String article, List<String> ids);

    String version();

    boolean await(String version) throws InterruptedException;

    void stop();
}
