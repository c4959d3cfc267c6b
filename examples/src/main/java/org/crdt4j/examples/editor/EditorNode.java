// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.editor;

import java.util.List;
import java.util.Optional;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.server.YServer;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.endpoint.YGrant;
import org.jspecify.annotations.Nullable;

/** A replica that can be disconnected from the other nodes, and the sockets of the browsers that edit its page. */
final class EditorNode implements AutoCloseable {

    /** The name under which browsers open the shared page. */
    static final String PAGE = "page";

    private final Replica replica;
    private final YServer sockets;
    private @Nullable GossipNode node;

    EditorNode(String name) {
        replica = Replica.builder(name).type(ReplicatedYDocument.type()).open();
        sockets = YServer.builder(replica)
                .access(request -> request.document().equals(PAGE) ? YGrant.write("anybody") : YGrant.none())
                .start();
    }

    Replica replica() {
        return replica;
    }

    YServer sockets() {
        return sockets;
    }

    /** Connects it to the other nodes. */
    synchronized void link(List<String> others) {
        if (node == null) {
            node = GossipNode.builder(replica)
                    .listen("127.0.0.1", 0)
                    .seeds(others)
                    .start();
        }
    }

    /** Disconnects it; the text can still be edited. */
    synchronized void cut() {
        if (node != null) {
            node.close();
            node = null;
        }
    }

    /** Returns the address for the other nodes; empty while it is disconnected. */
    synchronized Optional<String> address() {
        return Optional.ofNullable(node).map(linked -> linked.address().toString());
    }

    @Override
    public void close() {
        sockets.close();
        cut();
        replica.close();
    }
}
