// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspections;

import org.crdt4j.inspections.Model.Inspection;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

/** What the staff of the office do. */
@Service
record Dispatcher(Spaces spaces, SpaceEndpoint endpoint, JdbcClient sql) {

    void create(String name, Inspection inspection) {
        Space space = spaces.space(name);
        space.confirm(() -> space.document(Model.DOCUMENT).write(inspection)).join();
    }

    void assign(String name, String inspector) {
        sql.sql("insert into assignment values (?, ?) on conflict do nothing")
                .params(inspector, name)
                .update();
        endpoint.spacesChanged(inspector);
    }
}
