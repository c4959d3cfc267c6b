// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/** The source of client IDs. Each must be unique without coordination. */
final class ClientNames {

    /** Uses the random generator of the calling thread. */
    static final RandomGenerator RANDOM = () -> ThreadLocalRandom.current().nextLong();

    private ClientNames() {}
}
