// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The log says that an item which changes its list is removed and added. */
final class MovedItemsTest extends TwoWriters {

    record Player(int id, String name) {}

    record Club(@MergeByKey @MergeById("id") Map<String, List<Player>> teams) {
        static Club of(List<Player> first, List<Player> second) {
            return new Club(Map.of("first", first, "second", second));
        }
    }

    @Test
    void onlyAMoveToAnotherList_isLogged_andOnlyOnce() {
        Player eve = new Player(1, "Eve");
        Player joe = new Player(2, "Joe");
        Player kim = new Player(3, "Kim");
        assertEquals(List.of(), LoggedAdvice.during(() -> {
            ann.write(Club.of(List.of(eve, joe), List.of()));
            ann.write(Club.of(List.of(joe, eve), List.of()));
            ann.write(Club.of(List.of(eve), List.of(kim)));
        }));

        List<String> log = LoggedAdvice.during(() -> {
            ann.write(Club.of(List.of(), List.of(kim, eve)));
            ann.write(Club.of(List.of(kim), List.of(eve)));
        });

        assertEquals(1, log.size(), log::toString);
        assertTrue(log.get(0).contains("Club.teams has got an item from another list"), log::toString);
    }
}
