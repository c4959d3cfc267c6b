// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.snippets;

import jakarta.websocket.OnClose;
import jakarta.websocket.OnMessage;
import jakarta.websocket.OnOpen;
import jakarta.websocket.Session;
import jakarta.websocket.server.PathParam;
import jakarta.websocket.server.ServerEndpoint;
import org.crdt4j.yjs.endpoint.YEndpoint;
import org.crdt4j.yjs.endpoint.YSession;

@ServerEndpoint("/editor/{name}")
public class EditorSocket {
    private final YEndpoint<String> endpoint;
    private YSession session;

    public EditorSocket(YEndpoint<String> endpoint) {
        this.endpoint = endpoint;
    }

    @OnOpen
    public void open(Session socket, @PathParam("name") String name) {
        String user = "ann"; // from your login, for example socket.getUserPrincipal()
        session = endpoint.open("doc/" + name, user, new BrowserConnection(socket));
    }

    @OnMessage
    public void receive(byte[] message) {
        session.receive(message);
    }

    @OnClose
    public void close() {
        session.close();
    }
}
