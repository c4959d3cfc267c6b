// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.scenarios;

import java.util.Comparator;
import java.util.List;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedTable;

/** A record of the scenarios with indexes. Each round moves it to the other column, so a card with the wrong column is half of a change. */
record Card(int id, int round, String column) {

    static final List<String> COLUMNS = List.of("even", "odd");
    static final Comparator<Card> LATEST_FIRST =
            Comparator.comparingInt(Card::round).reversed();

    static Card of(int id, int round) {
        return new Card(id, round, COLUMNS.get(round % 2));
    }

    static ReplicatedTable<Integer, Card> tableIn(ReplicaObjects objects) {
        return objects.table("card", Integer.class, Card.class);
    }

    Card next() {
        return of(id, round + 1);
    }
}
