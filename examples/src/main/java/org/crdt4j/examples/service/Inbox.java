// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The queue of a node. Implement it with the client of your broker, and turn automatic acknowledgements off. */
public interface Inbox {

    /** {@return the next message, or nothing after the wait} A message comes again until it is acknowledged or rejected. */
    Optional<Message> poll(Duration wait) throws IOException, InterruptedException;

    /** An event that the queue still keeps. */
    interface Message {

        /** {@return the event} */
        Event event();

        /** Removes it from the queue. */
        void acknowledge() throws IOException;

        /** Moves it to the dead letters, with the time that it carries. */
        void reject(String reason) throws IOException;
    }
}
