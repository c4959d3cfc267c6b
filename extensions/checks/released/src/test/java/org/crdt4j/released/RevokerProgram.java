// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.endpoint.YGrant;
import org.postgresql.ds.PGSimpleDataSource;

/** Uses only the API of the last release. */
public final class RevokerProgram implements AnyRevoker {

    private volatile YGrant grant = YGrant.write("ann");
    private Spaces spaces;
    private YServer server;

    @Override
    public int serve(String name, String url) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url);
        spaces = Spaces.builder(name).store(JdbcStore.of(source).createSchema()).open();
        server = YServer.builder(spaces).access(request -> grant).start();
        return server.port();
    }

    @Override
    public void refuseAll() {
        grant = YGrant.none();
    }

    @Override
    public void accessChangedEverywhere(String document) {
        if (document.isEmpty()) {
            server.editors().accessChangedEverywhere();
        } else {
            server.editors().accessChangedEverywhere(document);
        }
    }

    @Override
    public int sessions(String document) {
        return server.editors().sessions(document);
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
        if (spaces != null) {
            spaces.close();
        }
    }
}
