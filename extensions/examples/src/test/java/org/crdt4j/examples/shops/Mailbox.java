// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shops;

import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.examples.service.Database;
import org.crdt4j.examples.service.SqlOutbox;

/** Receives the letters of an outbox. */
final class Mailbox {

    private final String url;
    private final Map<String, List<String>> byShop = new HashMap<>();

    Mailbox(String url) {
        this.url = url;
    }

    /** Returns all letters of a shop so far, in the form of {@link CentralBooks#letters}. */
    List<String> of(String shop) throws SQLException {
        return List.copyOf(all().getOrDefault(shop, List.of()));
    }

    Map<String, List<String>> all() throws SQLException {
        try (Database database = new Database(url)) {
            new SqlOutbox(database, InstantSource.system())
                    .send((sender, letter) -> byShop.computeIfAbsent(sender, name -> new ArrayList<>())
                            .add(CentralBooks.describe(letter.order(), letter.kind(), letter.lines())));
        }
        byShop.values().forEach(Collections::sort);
        return byShop;
    }
}
