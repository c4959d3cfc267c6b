// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.concurrent.ThreadFactory;
import org.crdt4j.net.transport.KeyRing;
import org.crdt4j.net.transport.SecretTransport;
import org.crdt4j.net.transport.Transport;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class GossipOverSecretTest extends GossipContract {

    @Override
    Transport newTransport() {
        return new SecretTransport(KeyRing.of(new byte[32]));
    }

    @Override
    ThreadFactory newThreads(String prefix) {
        return Thread.ofVirtual().name(prefix, 0).factory();
    }
}
