// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.junit.jupiter.api.Test;

/** The text in which a document stores the components of its classes never changes, and is written once. */
final class StoredLayoutTest extends TwoWriters {

    @MergeAs(Kind.DOCUMENT)
    record Stop(int id, String town) {}

    record Tour(
            String name,
            @MergeAs(Kind.COUNTER) int seats,
            Stop start,
            @MergeById("id") List<Stop> stops,
            @MergeByKey Map<String, Set<String>> groups) {
        static Tour named(String name) {
            return new Tour(name, 0, new Stop(1, "Cork"), List.of(), Map.of());
        }
    }

    interface Longer {
        record Stop(int id, String town, int minutes) {}
    }

    interface Other {
        record Stop(int id, String town, Set<String> sights) {}
    }

    private static List<?> layoutsOf(ReplicatedDocument document) {
        return document.read((Document it) -> it.layouts());
    }

    @Test
    void text_hasTheNamesAndTheKindsOfAllClasses() {
        ann.write(Tour.named("Coast"));

        assertEquals(List.of("1;Stop/id/town;.Tour/groups.[4/name/seats.3/start.Stop/stops.[Stop"), layoutsOf(ann));
    }

    @Test
    void bytes_areThoseOfAMultiValueRegisterWithTheText() {
        record Bus(@MergeAs(Kind.COUNTER) int seats) {}
        Document document = new Document(ReplicaId.of(1));

        byte[] delta = Codec.builder().build().encode(Document.type(), document.write(new Bus(9)));

        assertEquals(
                "0188646f63756d656e7401000000000000000001000100040102028e23636f70793a407772697474656e"
                        + "0100060100028e313b2e4275732f73656174732e3303857365617473010003010001120000",
                HexFormat.of().formatHex(delta));
    }

    @Test
    void removedComponentOfAHistory_isStoredWithoutAKind() {
        ClassHistory history =
                ClassHistory.start("id", "town", "zone").inDocuments().removed("zone", null);
        ReplicatedDocument stop = Replica.builder("oslo")
                .codec(Codec.builder().register(Stop.class, 100, history).build())
                .open()
                .document("stop");

        stop.write(new Stop(1, "Cork"));

        assertEquals(List.of("1;.Stop/id/town/zone."), layoutsOf(stop));
    }

    @Test
    void versions_shareAnEntryIfOneOnlyAdds_andConcurrentTextsAreUnited() {
        bothHave(new Stop(1, "Cork"));
        ann.write(new Longer.Stop(1, "Cork", 5));
        bob.write(new Other.Stop(1, "Cork", Set.of("quay")));
        exchange();
        assertEquals(2, layoutsOf(ann).size());

        assertEquals(
                "1;.Stop/id/minutes/town;.Stop/id/sights.4/town",
                StoredLayout.of(layoutsOf(ann)).text());
    }

    @Test
    void laterEdits_doNotSendItAgain() {
        Document document = new Document();
        document.write(new Longer.Stop(1, "Cork", 5));

        for (Record edit : List.of(new Longer.Stop(1, "Vigo", 5), new Stop(1, "Oslo"))) {
            assertEquals(
                    Set.of(new FieldName("town", Kind.REGISTER)),
                    document.write(edit).store().keys());
        }
    }

    @Test
    void laterFormat_isIgnoredAndKept() {
        ann.write(new Stop(1, "Cork"));
        ann.update(it -> it.storeLayout("2;anything"));

        ann.write(new Longer.Stop(1, "Vigo", 5));

        assertAgreeOn(new Stop(1, "Vigo"));
        assertEquals(List.of("2;anything"), layoutsOf(bob));
    }

    @Test
    void malformedText_stopsNoReadAndNoWrite() {
        for (String text : List.of("1;", "1;;./.;/", "1;.Stop/.[[/id.99/town..", "1;.Stop/id.Stop")) {
            ann.delete();
            ann.write(new Stop(1, "Cork"));
            ann.update(it -> it.storeLayout(text));

            ann.update(it -> it.at("extra", "zone").assign(2));
            ann.write(new Stop(1, "Vigo"));

            assertAgreeOn(new Stop(1, "Vigo"));
        }
    }

    @Test
    void editThatStoresNewNames_doesNotOutlastAConcurrentDeletion() {
        bothHave(new Stop(1, "Cork"));
        ann.delete();
        bob.write(new Longer.Stop(1, "Cork", 5));
        exchange();

        assertEquals(Optional.empty(), ann.find(Longer.Stop.class));
        assertEquals(Map.of(), bob.toMap());
        assertEquals(Optional.empty(), madrid.plainValue("shared"));
    }
}
