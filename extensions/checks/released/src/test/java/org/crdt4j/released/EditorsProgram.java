// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.replica.Replica;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.postgresql.ds.PGSimpleDataSource;

/** Uses only the API of the last release. */
public final class EditorsProgram implements AnyEditors {

    private Spaces spaces;
    private Replica replica;
    private YServer server;

    @Override
    public void serveSpaces(String name, String url) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url);
        spaces = Spaces.builder(name).store(JdbcStore.of(source).createSchema()).open();
        server = YServer.builder(spaces).start();
    }

    @Override
    public void serveReplica(String name) {
        replica = Replica.builder(name).type(ReplicatedYDocument.type()).open();
        server = YServer.builder(replica).start();
    }

    @Override
    public int port() {
        return server.port();
    }

    @Override
    public void apply(byte[] update) {
        store(() -> server.document("notes").apply(update));
    }

    @Override
    public void delete() {
        store(() -> server.document("notes").delete());
    }

    private void store(Runnable change) {
        if (spaces == null) {
            change.run();
        } else {
            spaces.space("doc/notes").refresh();
            Waiting.forResult(spaces.space("doc/notes").confirm(change));
        }
    }

    @Override
    public String text() {
        store(() -> {});
        return server.document("notes").read(document -> document.text("notes").value());
    }

    @Override
    public List<byte[]> messages() {
        return replica.deltasSince(VersionVector.empty());
    }

    @Override
    public void receive(List<byte[]> messages) {
        messages.forEach(replica::receive);
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
        if (spaces != null) {
            spaces.close();
        }
        if (replica != null) {
            replica.close();
        }
    }
}
