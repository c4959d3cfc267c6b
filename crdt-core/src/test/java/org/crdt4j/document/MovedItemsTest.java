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

    record Crate(int id) {}

    record Box(int id) {}

    private static <I> RecordList<I> list(Document document, String name, Class<I> type) {
        return document.at(name).records(type, "id");
    }

    @Test
    void moveOfASingleItem_isLoggedInEitherOrder() {
        assertEquals(
                List.of(),
                LoggedAdvice.during(() -> ann.update(it -> {
                    list(it, "dock", Crate.class).add(new Crate(1));
                    list(it, "dock", Crate.class).remove(1);
                    list(it, "dock", Crate.class).add(new Crate(1));
                    list(it, "hall", Box.class).add(new Box(1));
                })));

        List<String> log = LoggedAdvice.during(() -> ann.update(it -> {
            list(it, "dock", Crate.class).remove(1);
            list(it, "ship", Crate.class).add(new Crate(1));
            list(it, "van", Box.class).add(new Box(1));
            list(it, "hall", Box.class).remove(1);
        }));

        assertEquals(2, log.size(), log::toString);
        assertTrue(log.stream().allMatch(line -> line.contains("has got an item from another list")), log::toString);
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
