// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.junit.jupiter.api.Test;

/** When an old version changes a collection, the unchanged cases of a sealed type keep the components of a newer version. */
@SuppressWarnings("SameNameButDifferent") // the two versions of a class have the same name
class NewerCasesTest {

    interface Old {
        sealed interface Due {}

        record At(int time) implements Due {}

        record ByName(@MergeAs(Kind.REGISTER) Map<String, Due> it) {}

        record ByCase(@MergeAs(Kind.REGISTER) Map<Due, Integer> it) {}

        record Rows(@MergeAs(Kind.REGISTER) List<List<Due>> it) {}

        record MergedRows(@MergeAs(Kind.LIST) List<List<Due>> it) {}

        record Groups(Set<List<Due>> it) {}

        record Choices(@MergeAs(Kind.MULTI_VALUE) Set<List<Due>> it) {}

        record WholeSet(@MergeAs(Kind.REGISTER) Set<Due> it) {}

        record Columns(@MergeAs(Kind.REGISTER) Map<String, Optional<List<Due>>> it) {}

        record Sets(@MergeAs(Kind.REGISTER) Map<String, Set<Due>> it) {}
    }

    interface New {
        sealed interface Due {}

        record At(int time, int volume) implements Due {}

        record ByName(@MergeAs(Kind.REGISTER) Map<String, Due> it) {}

        record ByCase(@MergeAs(Kind.REGISTER) Map<Due, Integer> it) {}

        record Rows(@MergeAs(Kind.REGISTER) List<List<Due>> it) {}

        record MergedRows(@MergeAs(Kind.LIST) List<List<Due>> it) {}

        record Groups(Set<List<Due>> it) {}

        record Choices(@MergeAs(Kind.MULTI_VALUE) Set<List<Due>> it) {}

        record WholeSet(@MergeAs(Kind.REGISTER) Set<Due> it) {}

        record Columns(@MergeAs(Kind.REGISTER) Map<String, Optional<List<Due>>> it) {}

        record Sets(@MergeAs(Kind.REGISTER) Map<String, Set<Due>> it) {}
    }

    private static Old.Due at(int time) {
        return new Old.At(time);
    }

    private static New.Due at(int time, int volume) {
        return new New.At(time, volume);
    }

    private static void check(Record stored, Record writtenByOld, Record expected) {
        ReplicatedDocument document = Replica.builder("phone").open().document("doc");
        document.write(stored);
        document.write(writtenByOld);
        assertEquals(expected, document.read(expected.getClass()));
        assertEquals(writtenByOld, document.read(writtenByOld.getClass()));
    }

    @Test
    void aMapKeepsItsUnchangedEntries_andAnAssignedCaseIsReplaced() {
        check(
                new New.ByName(Map.of("a", at(1, 7), "b", at(1, 8), "c", at(2, 9), "d", at(4, 6))),
                new Old.ByName(Map.of("a", at(1), "b", at(1), "c", at(3), "e", at(1))),
                new New.ByName(Map.of("a", at(1, 7), "b", at(1, 8), "c", at(3, 0), "e", at(1, 0))));
    }

    @Test
    void aMapKeepsItsKeys_andItsNulls() {
        check(
                new New.ByCase(Map.of(at(1, 7), 1)),
                new Old.ByCase(Map.of(at(1), 2, at(2), 3)),
                new New.ByCase(Map.of(at(1, 7), 2, at(2, 0), 3)));
        check(
                new New.ByName(Map.of("a", at(1, 7))),
                new Old.ByName(Collections.singletonMap("a", null)),
                new New.ByName(Collections.singletonMap("a", null)));
    }

    @Test
    void innerListsKeepTheirOwnItems() {
        List<List<New.Due>> stored = List.of(List.of(at(1, 7)), List.of(at(1, 8), at(2, 6), at(1, 9)));
        List<List<Old.Due>> written = List.of(List.of(at(1), at(1)), List.of(at(2), at(1)));
        List<List<New.Due>> moved = List.of(List.of(at(1, 7), at(1, 8)), List.of(at(2, 6), at(1, 9)));
        check(new New.Rows(stored), new Old.Rows(written), new New.Rows(moved));
        check(new New.MergedRows(stored), new Old.MergedRows(written), new New.MergedRows(moved));
    }

    @Test
    void aChangedListInASetKeepsItsItems() {
        Set<List<New.Due>> stored = Set.of(List.of(at(1, 7)));
        Set<List<Old.Due>> written = Set.of(List.of(at(1), at(2)));
        Set<List<New.Due>> expected = Set.of(List.of(at(1, 7), at(2, 0)));
        check(new New.Groups(stored), new Old.Groups(written), new New.Groups(expected));
        check(new New.Choices(stored), new Old.Choices(written), new New.Choices(expected));
    }

    @Test
    void aCaseThatMovesToAnotherKeyIsKept() {
        check(
                new New.Columns(Map.of("open", Optional.of(List.of(at(1, 7), at(2, 8))), "done", Optional.empty())),
                new Old.Columns(Map.of("open", Optional.of(List.of(at(2))), "done", Optional.of(List.of(at(1))))),
                new New.Columns(
                        Map.of("open", Optional.of(List.of(at(2, 8))), "done", Optional.of(List.of(at(1, 7))))));
    }

    @Test
    void elementsThatLookTheSameStayTogether() {
        Set<New.Due> stored = Set.of(at(1, 7), at(1, 8), at(3, 9));
        Set<Old.Due> written = Set.of(at(1), at(2));
        Set<New.Due> expected = Set.of(at(1, 7), at(1, 8), at(2, 0));
        check(new New.WholeSet(stored), new Old.WholeSet(written), new New.WholeSet(expected));
        check(
                new New.Sets(Map.of("a", stored)),
                new Old.Sets(Map.of("a", written)),
                new New.Sets(Map.of("a", expected)));
    }
}
