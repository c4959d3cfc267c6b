// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.editor;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.crdt4j.yjs.ReplicatedYDocument;

/** The nodes in this process, which gossip over real sockets, each with its own pages. Thread-safe. */
final class Editors implements AutoCloseable, EditorServer.Neighbours {

    static final List<String> NAMES = List.of("dublin", "madrid", "oslo");

    /* Guarded by this. */
    private final Map<EditorNode, EditorServer> servers = new LinkedHashMap<>();

    /**
     * Starts the nodes.
     *
     * @param port the port of the first page, the others use the following ones; 0 for any free ports
     */
    static Editors start(int port) throws IOException {
        Editors editors = new Editors();
        boolean complete = false;
        try {
            for (int index = 0; index < NAMES.size(); index++) {
                editors.add(NAMES.get(index), port == 0 ? 0 : port + index);
            }
            editors.write();
            complete = true;
            return editors;
        } finally {
            if (!complete) {
                editors.close();
            }
        }
    }

    private synchronized void add(String name, int port) throws IOException {
        EditorNode node = new EditorNode(
                name, servers.keySet().stream().map(EditorNode::address).toList());
        try {
            servers.put(node, new EditorServer(node, port, this));
        } catch (IOException e) {
            node.close();
            throw e;
        }
    }

    private synchronized void write() {
        EditorNode first = servers.keySet().iterator().next();
        first.replica().text("notes").append("Type here, and in the other windows.\n");
        ReplicatedYDocument page = first.sockets().document(EditorNode.PAGE);
        page.update(document -> document.xml("prosemirror")
                .insertElement(0, "paragraph")
                .insertText(0)
                .insert(
                        0,
                        "Type here, and in the other windows. Java code at dublin edits too: type a minus and a >."));
        Arrows.drawIn(page);
    }

    @Override
    public synchronized List<String> socketsFrom(EditorNode node) {
        return Stream.concat(Stream.of(node), servers.keySet().stream().filter(other -> other != node))
                .map(each -> each.replica().name() + " ws://127.0.0.1:"
                        + each.sockets().port())
                .toList();
    }

    @Override
    public synchronized void stop(EditorNode node) {
        EditorServer server = servers.remove(node);
        if (server != null) {
            server.close();
            node.close();
        }
    }

    synchronized List<String> urls() {
        return servers.values().stream().map(EditorServer::url).toList();
    }

    @Override
    public synchronized void close() {
        List.copyOf(servers.keySet()).forEach(this::stop);
    }
}
