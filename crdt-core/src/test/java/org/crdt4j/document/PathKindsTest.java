// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.error.IncompatibleTypeException;
import org.junit.jupiter.api.Test;

/** A change by path or in JSON cannot give a component a field of another kind. */
final class PathKindsTest extends TwoWriters {

    record Song(int id, @MergeAs(Kind.COUNTER) int plays) {}

    record Album(
            String title,
            int year,
            boolean isLive,
            @MergeAs(Kind.COUNTER) long sales,
            Set<String> tags,
            @MergeById("id") List<Song> songs,
            @MergeByKey(MapKind.COUNTERS) Map<String, Integer> awards) {}

    private static final Album EMPTY = new Album("Tides", 0, false, 0, Set.of(), List.of(new Song(1, 0)), Map.of());
    private static final Album FULL =
            new Album("Tides", 1999, true, 4, Set.of("folk"), List.of(new Song(1, 2)), Map.of("gold", 1));

    private static final List<Consumer<Document>> MISFITS = List.of(
            it -> it.at("sales").assign(5L),
            it -> it.at("year").increment(1),
            it -> it.at("isLive").enable(),
            it -> it.at("isLive").disable(),
            it -> it.at("tags").assign(Set.of("rock")),
            it -> it.at("title").remove("T"),
            it -> it.at("title").updateText(text -> text.append("!")),
            it -> it.at("title", "first").assign("T"),
            it -> it.at("tags").records(Song.class, "id").add(new Song(2, 0)),
            it -> it.at("songs", "1", "plays").assign(7),
            it -> it.at("awards", "gold").assign(7));

    @Test
    void otherKind_isRefused_whetherOrNotTheComponentHasAField() {
        for (Album album : List.of(EMPTY, FULL)) {
            bothHave(album);
            for (Consumer<Document> misfit : MISFITS) {
                assertThrows(IncompatibleTypeException.class, () -> bob.update(misfit));
            }
            assertAgreeOn(album);
        }
    }

    @Test
    void refusal_namesTheMethodThatFits() {
        ann.write(EMPTY);

        Exception refusal = assertThrows(IncompatibleTypeException.class, () -> ann.update(MISFITS.getFirst()));

        assertTrue(refusal.getMessage().contains("sales of the document 'shared' is a COUNTER"), refusal::getMessage);
        assertTrue(refusal.getMessage().contains("call increment"), refusal::getMessage);
    }

    @Test
    void ownKind_andANameWithoutAComponent_areAccepted() {
        bothHave(EMPTY);

        bob.update(it -> {
            it.at("year").assign(1999);
            it.at("isLive").assign(true);
            it.at("sales").increment(4);
            it.at("tags").add("folk");
            it.at("songs", "1", "plays").increment(2);
            it.at("awards", "gold").increment(1);
            it.at("label", "votes").increment(1);
        });

        assertAgreeOn(FULL);
    }

    @Test
    void json_givesAnEmptyComponentAFieldOfItsOwnKind() {
        bothHave(EMPTY);

        bob.write(Map.of(), Map.of("sales", 4, "tags", List.of("folk"), "awards", Map.of("gold", 1)));

        assertAgreeOn(new Album("Tides", 0, false, 4, Set.of("folk"), EMPTY.songs(), Map.of("gold", 1)));
    }

    @Test
    void componentThatHasBecomeACounter_countsByPath_onlyIfThatHidesNothing() {
        record Counted(String title, @MergeAs(Kind.COUNTER) int year) {}
        bothHave(EMPTY);
        bob.updateIfPresent(Counted.class, it -> new Counted("Waves", it.year()));
        bob.update(it -> it.at("year").increment(1));
        assertAgreeOn(new Counted("Waves", 1));

        ann.delete();
        ann.write(FULL);
        ann.updateIfPresent(Counted.class, it -> new Counted("Waves", it.year()));
        assertThrows(
                IncompatibleTypeException.class,
                () -> ann.update(it -> it.at("year").increment(1)));
    }
}
