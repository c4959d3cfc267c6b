// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.time.Clock;
import java.util.Collection;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.Authenticator;
import org.crdt4j.spaces.sync.Upload;
import org.crdt4j.spaces.sync.Verdict;
import org.jspecify.annotations.Nullable;

/**
 * What the application has set for an endpoint.
 *
 * @param users identifies the user of a client
 * @param clock the time that clients are told
 * @param pollTicks how often the store is asked for changes of the watched spaces
 * @param recheckTicks how often tokens and access are checked without a cause
 */
public record EndpointSettings(
        Authenticator<User> users,
        Clock clock,
        long pollTicks,
        long recheckTicks,
        int maxMessageBytes,
        long bytesPerSecond,
        int maxSpaces,
        int maxUserConnections,
        long maxWaitingBytes,
        long maxSpaceBytes) {

    /** The ticks of an endpoint in a second. */
    public static final int TICKS_A_SECOND = 10;

    /**
     * An authenticated user.
     *
     * @param name for the history and for presence
     * @param access by the name of a space
     * @param spaces lists the spaces of the user; null if the application does not list them
     * @param rule judges the uploads of the user; null if the endpoint has no rule
     */
    public record User(
            String name,
            Function<String, Access> access,
            @Nullable Supplier<? extends Collection<String>> spaces,
            @Nullable Function<Upload, Verdict> rule) {}
}
