// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.store;

import java.time.Duration;
import org.crdt4j.annotation.InternalApi;

/**
 * Calls a handler for each space that has changed and then been quiet. The store keeps the progress, so a call that fails or whose process
 * ends is repeated. A space has one call at a time, among all processes. Thread-safe.
 */
@InternalApi
public interface QuietFollower extends AutoCloseable {

    /**
     * What a follower follows.
     *
     * @param name identifies the follower and its progress in the store
     * @param prefix the start of the names of the spaces
     * @param quiet how long a space has to stay unchanged
     * @param longestWait the time after which a space that keeps changing gets its call
     * @param takeover the time after which others repeat the calls of a process that has vanished
     */
    @InternalApi
    record Plan(String name, String prefix, Duration quiet, Duration longestWait, Duration takeover) {}

    /**
     * How far a follower is behind, for all its processes together.
     *
     * @param waiting about how many spaces have changes that are not handled yet
     * @param failing for how many of these the handler has failed
     * @param delay how long the oldest of these has waited
     */
    @InternalApi
    record Backlog(long waiting, long failing, Duration delay) {}

    /** {@return how far the follower is behind} This asks the store. */
    Backlog backlog();

    /** Stops following in this process, and waits a few seconds for the running calls. */
    @Override
    void close();
}
