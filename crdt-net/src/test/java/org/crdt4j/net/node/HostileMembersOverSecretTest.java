// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.Random;
import java.util.concurrent.ThreadFactory;
import org.crdt4j.net.threads.Threads;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.KeyRing;
import org.crdt4j.net.transport.SecretTransport;
import org.crdt4j.net.transport.Transport;
import org.junit.jupiter.api.Tag;

/** The same attacks by a peer that knows the secret. */
@Tag("long")
final class HostileMembersOverSecretTest extends HostilePeerContract {

    @Override
    Transport newTransport() {
        return new SecretTransport(KeyRing.of(new byte[32]), new InMemoryNetwork(new Random(1)).transport());
    }

    /**
     * The AES-GCM of the JDK allocates 1.2 KB for each record, however short, and twice as much before it is compiled; an encrypted ping
     * has 40 bytes.
     */
    @Override
    long allowanceAByte() {
        return 120;
    }

    @Override
    ThreadFactory newThreads(String prefix) {
        return Threads.platform(prefix);
    }
}
