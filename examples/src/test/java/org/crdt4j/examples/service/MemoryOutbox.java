// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** An outbox in a map, which a test can switch off. */
final class MemoryOutbox implements Outbox {

    final Map<String, Letter> letters = new LinkedHashMap<>();
    boolean isDown;

    @Override
    public Letter add(Letter letter) throws SQLException {
        Letter first = find(letter.key()).orElse(letter);
        letters.put(first.key(), first);
        return first;
    }

    @Override
    public Optional<Letter> find(String key) throws SQLException {
        if (isDown) {
            throw new SQLException("the outbox is down");
        }
        return Optional.ofNullable(letters.get(key));
    }
}
