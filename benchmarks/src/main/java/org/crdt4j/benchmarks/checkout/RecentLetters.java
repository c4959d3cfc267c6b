// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.checkout;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.examples.service.Letter;
import org.crdt4j.examples.service.Outbox;

/** An outbox that counts the parcels and keeps only the latest letters, since a real one is a table outside of the heap. */
final class RecentLetters implements Outbox {
    private final Map<String, Letter> letters = new LinkedHashMap<>();
    private final int capacity;
    private long parcels;

    RecentLetters(int capacity) {
        this.capacity = capacity;
    }

    @Override
    public Letter add(Letter letter) {
        Letter first = letters.putIfAbsent(letter.key(), letter);
        if (first != null) {
            return first;
        }
        if (letter.kind() == Letter.Kind.PARCEL) {
            parcels++;
        }
        if (letters.size() > capacity) {
            letters.remove(letters.keySet().iterator().next());
        }
        return letter;
    }

    @Override
    public Optional<Letter> find(String key) {
        return Optional.ofNullable(letters.get(key));
    }

    long parcels() {
        return parcels;
    }
}
