// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.concurrent.ThreadFactory;
import org.crdt4j.net.transport.TcpTransport;
import org.crdt4j.net.transport.Transport;

final class GossipOverTcpTest extends GossipContract {

    @Override
    Transport newTransport() {
        return TcpTransport.loopback();
    }

    @Override
    ThreadFactory newThreads(String prefix) {
        return Thread.ofVirtual().name(prefix, 0).factory();
    }
}
