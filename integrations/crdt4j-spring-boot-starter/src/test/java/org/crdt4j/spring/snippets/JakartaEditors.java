// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.snippets;

import jakarta.websocket.DeploymentException;
import jakarta.websocket.server.ServerContainer;
import jakarta.websocket.server.ServerEndpointConfig;
import org.crdt4j.yjs.endpoint.YEndpoint;

/** Registers {@link EditorSocket}. */
public final class JakartaEditors {

    private JakartaEditors() {}

    /** Lets browsers connect to {@code /editor/NAME}. */
    public static void addTo(ServerContainer container, YEndpoint<String> endpoint) throws DeploymentException {
        container.setDefaultMaxBinaryMessageBufferSize(1 << 20); // otherwise 8 KiB: less than a pasted page
        container.addEndpoint(ServerEndpointConfig.Builder.create(EditorSocket.class, "/editor/{name}")
                .configurator(new ServerEndpointConfig.Configurator() {
                    @Override
                    public <T> T getEndpointInstance(Class<T> type) {
                        return type.cast(new EditorSocket(endpoint));
                    }
                })
                .build());
    }
}
