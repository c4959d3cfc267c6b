// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.snippets;

import jakarta.websocket.Session;
import org.crdt4j.yjs.endpoint.YEndpoint;
import org.crdt4j.yjs.endpoint.YSession;
import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.adapter.NativeWebSocketSession;
import org.springframework.web.socket.handler.BinaryWebSocketHandler;

public class EditorHandler extends BinaryWebSocketHandler {
    private final YEndpoint<String> endpoint;

    public EditorHandler(YEndpoint<String> endpoint) {
        this.endpoint = endpoint;
    }

    @Override
    public void afterConnectionEstablished(WebSocketSession socket) {
        String path = socket.getUri().getPath();
        String document = "doc" + path.substring(path.lastIndexOf('/')); // /documents/notes is doc/notes
        String user = "ann"; // from your login, for example socket.getPrincipal()
        Session browser = ((NativeWebSocketSession) socket).getNativeSession(Session.class);
        socket.getAttributes().put("editor", endpoint.open(document, user, new BrowserConnection(browser)));
    }

    @Override
    protected void handleBinaryMessage(WebSocketSession socket, BinaryMessage message) {
        byte[] bytes = new byte[message.getPayloadLength()];
        message.getPayload().get(bytes);
        ((YSession) socket.getAttributes().get("editor")).receive(bytes);
    }

    @Override
    public void afterConnectionClosed(WebSocketSession socket, CloseStatus status) {
        ((YSession) socket.getAttributes().get("editor")).close();
    }
}
