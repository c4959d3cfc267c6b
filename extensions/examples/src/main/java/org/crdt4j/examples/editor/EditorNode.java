// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.editor;

import java.util.List;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.server.YServer;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.endpoint.YGrant;

/** A replica that can be disconnected from the other nodes, and the sockets of the browsers that edit its page. */
final class EditorNode implements AutoCloseable {

    /** The name under which browsers open the shared page. */
    static final String PAGE = "page";

    private final Replica replica;
    private final YServer sockets;
    private final GossipNode node;
    private boolean isLinked = true;

    /** Starts a node that joins the others. */
    EditorNode(String name, List<String> others) {
        replica = Replica.builder(name).type(ReplicatedYDocument.type()).open();
        sockets = YServer.builder(replica)
                .access(request -> request.document().equals(PAGE) ? YGrant.write("anybody") : YGrant.none())
                .start();
        node = GossipNode.builder(replica).listen("127.0.0.1", 0).seeds(others).start();
    }

    Replica replica() {
        return replica;
    }

    YServer sockets() {
        return sockets;
    }

    /** Cuts or heals its links to the other nodes. The text can be edited either way. */
    synchronized void link(boolean isOn) {
        isLinked = isOn;
        if (isOn) {
            node.links().healAll();
        } else {
            node.links().cutAll();
        }
    }

    synchronized boolean isLinked() {
        return isLinked;
    }

    String address() {
        return node.address().toString();
    }

    @Override
    public void close() {
        sockets.close();
        node.close();
        replica.close();
    }
}
