// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.EnumHistory;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A class is refused where it would show null or a default in the place of what another version has stored. */
@SuppressWarnings("SameNameButDifferent") // the two versions of a class have the same name
final class OtherVersionsTest extends TwoWriters {

    interface First {
        enum Stage {
            SOWN,
            RIPE
        }

        sealed interface Cover {}

        record Net(int mesh) implements Cover {}

        record Bed(String crop, @Nullable String note, int row) {}

        record Plant(int id, String variety) {}

        record Garden(@MergeById("id") List<Plant> plants) {}

        record Shed(@MergeByKey(MapKind.QUANTITIES) Map<String, Integer> tools) {}

        record Plot(String name, Stage stage, Cover cover) {}

        @MergeAs(Kind.DOCUMENT)
        record Row(int id, Stage stage) {}

        record Farm(
                Row best,
                Optional<Stage> next,
                Set<Stage> seen,
                @MergeByKey Map<Stage, String> notes,
                @MergeByKey Map<String, Stage> stages) {}
    }

    interface Second {
        enum Stage {
            SOWN,
            PICKED
        }

        sealed interface Cover {}

        record Mesh(int mesh) implements Cover {}

        record Bed(String plant, @Nullable String note, int row) {}

        record Plant(int id, String sort) {}

        record Garden(@MergeById("id") List<Plant> plants) {}

        record Shed(@MergeByKey(MapKind.QUANTITIES) Map<String, Integer> stock) {}

        record Plot(String name, Stage stage, @Nullable Cover cover) {}

        @MergeAs(Kind.DOCUMENT)
        record Row(int id, @Nullable Stage stage) {}

        record Farm(
                Row best,
                Optional<Stage> next,
                Set<Stage> seen,
                @MergeByKey Map<Stage, String> notes,
                @MergeByKey Map<String, Stage> stages) {}
    }

    interface Third {
        record Bed(String crop, @Nullable String remark, int row) {}
    }

    private static void assertRefused(Executable call, String... words) {
        String message = assertThrows(IncompatibleTypeException.class, call).getMessage();
        for (String word : words) {
            assertTrue(message.contains(word), message);
        }
    }

    @Test
    void renamedComponent_isRefusedByEachReadAndWrite_atAPeer() {
        First.Bed stored = new First.Bed("leek", null, 1);
        Second.Bed other = new Second.Bed("kale", null, 1);
        bothHave(stored);

        assertRefused(() -> bob.write(other, new Second.Bed("kale", null, 2)), "[crop]", "[plant]");
        assertRefused(() -> bob.read(Second.Bed.class), "[crop]", "[plant]", "'shared'", "ClassHistory");
        assertRefused(() -> bob.find(Second.Bed.class));
        assertRefused(() -> bob.updateIfPresent(Second.Bed.class, it -> other));
        assertRefused(() -> bob.write(other));
        assertRefused(() -> madrid.update(tx -> tx.document("shared").find(Second.Bed.class)));
        assertAgreeOn(stored);
    }

    @Test
    void renamedComponent_isRefusedInARecordWithoutARegister_andInItsItems() {
        bothHave(new First.Garden(List.of(new First.Plant(1, "Cox"))));
        dublin.document("shed").write(new First.Shed(Map.of("rake", 1)));

        assertRefused(
                () -> bob.read(
                        it -> it.at("plants").records(Second.Plant.class, "id").find(1)),
                "[variety]");
        assertRefused(() -> ann.read(Second.Garden.class), "[variety]", "[sort]");
        assertRefused(() -> dublin.document("shed").read(Second.Shed.class), "[tools]", "[stock]");
    }

    @Test
    void renamedComponentWithoutContent_isRead_andItsNewContentIsThenProtected() {
        bothHave(new First.Bed("leek", null, 1));

        bob.updateIfPresent(Third.Bed.class, it -> new Third.Bed(it.crop(), "dry", it.row()));
        exchange();

        assertRefused(() -> ann.read(First.Bed.class), "[remark]", "[note]");
    }

    @Test
    void contentThatArrivesAfterARead_isRefusedToo() {
        bothHave(new First.Bed("leek", null, 1));
        assertEquals(new Third.Bed("leek", null, 1), bob.read(Third.Bed.class));

        bothHave(new First.Bed("leek", "dry", 1));

        assertRefused(() -> bob.read(Third.Bed.class), "[note]");
    }

    interface Sold {
        sealed interface Way {}

        record Stall(String town) {}

        record Market(Stall stall, int day) implements Way {}

        record Post(String street, @Nullable String note) implements Way {}

        record Sale(Optional<Way> way, int kilos) {}
    }

    interface Resold {
        sealed interface Way {}

        record Stall(String city) {}

        record Market(Stall stall, int day) implements Way {}

        record Post(String street, @Nullable String remark) implements Way {}

        record Sale(Optional<Way> way, int kilos) {}
    }

    @Test
    void renamedComponentOfACase_isRefusedIfItHasContent_unlessItIsDeclared() {
        bothHave(new Sold.Sale(Optional.of(new Sold.Post("Quay", null)), 1));
        assertEquals(
                Optional.of(new Resold.Post("Quay", null)),
                bob.read(Resold.Sale.class).way());

        bothHave(new Sold.Sale(Optional.of(new Sold.Market(new Sold.Stall("Cork"), 2)), 1));
        assertRefused(() -> bob.read(Resold.Sale.class), "Sale.way", "[town]", "[city]");

        bothHave(new Sold.Sale(Optional.of(new Sold.Post("Quay", "ring")), 1));
        assertRefused(() -> bob.updateIfPresent(Resold.Sale.class, it -> it), "[note]", "[remark]", "ClassHistory");
        assertTrue(bob.read((Document it) -> it.readUnlessAbsent(Resold.Sale.class))
                .isPresent());
        assertEquals(1, bob.read(Sold.Sale.class).kilos());

        ClassHistory history = ClassHistory.start("street", "note").renamed("note", "remark");
        Replica oslo = Replica.builder("oslo")
                .codec(Codec.builder().register(Resold.Post.class, 100, history).build())
                .open();
        dublin.deltasSince(oslo.version()).forEach(oslo::receive);
        assertEquals(
                Optional.of(new Resold.Post("Quay", "ring")),
                oslo.document("shared").read(Resold.Sale.class).way());
    }

    sealed interface Label {}

    record Printed(String text) implements Label {
        Printed {
            text = text.replace("&", "&amp;");
        }
    }

    @Test
    void caseWhoseConstructorChangesItsResult_isRefused() {
        record Crate(Label label, int kilos) {}
        String message = assertThrows(IllegalArgumentException.class, () -> ann.write(new Crate(new Printed("a&b"), 1)))
                .getMessage();
        assertTrue(message.contains("static factory method"), message);
        assertEquals(Optional.empty(), ann.find(Crate.class));
    }

    interface Before {
        record Tree(int id, @Nullable String note, int height) {}

        record Orchard(
                @MergeById("id") List<Tree> trees,
                @MergeByKey Map<String, Integer> prices) {}
    }

    interface After {
        record Tree(int id, @Nullable String remark, int height) {}

        record Orchard(
                @MergeById("id") List<Tree> trees,
                @MergeByKey Map<String, Integer> prices) {}
    }

    /* The second replica has met content under the other name, which has then been removed. */
    private void repairOrchardOf(int size) {
        bothHave(new Before.Orchard(
                IntStream.range(0, size)
                        .mapToObj(id -> new Before.Tree(id, null, 1))
                        .toList(),
                IntStream.range(0, size).boxed().collect(Collectors.toMap(id -> "sort " + id, id -> id))));
        changeTree(0, tree -> new Before.Tree(0, "old", 1));
        assertRefused(() -> bob.read(After.Orchard.class), "[note]");
        changeTree(0, tree -> new Before.Tree(0, null, 1));
        assertEquals(size, bob.read(After.Orchard.class).trees().size());
    }

    private void changeTree(int id, UnaryOperator<Before.Tree> change) {
        ann.update(it -> it.at("trees").records(Before.Tree.class, "id").update(id, change));
        exchange();
    }

    @Test
    void readOfARepairedDocument_searchesOnlyWhatHasChanged() {
        repairOrchardOf(1_000);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 3; round++) {
            changeTree(7, tree -> new Before.Tree(7, null, tree.height() + 1));
            long before = threads.getCurrentThreadAllocatedBytes();
            After.Orchard read = bob.read(After.Orchard.class);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            assertEquals(2 + round, read.trees().get(7).height());
        }
        assertTrue(least <= 30_000, least + " bytes");
    }

    @Test
    void contentThatArrivesInAnAcceptedListOrMap_isRefusedByEachRead() {
        repairOrchardOf(3);

        changeTree(2, tree -> new Before.Tree(2, "new", 1));
        assertRefused(() -> bob.read(After.Orchard.class), "[note]");
        assertRefused(() -> bob.read(After.Orchard.class), "[note]");
        changeTree(2, tree -> new Before.Tree(2, null, 1));
        assertEquals(3, bob.read(After.Orchard.class).prices().size());

        Replica oslo = Replica.builder("oslo").open();
        oslo.document("shared").update(it -> it.at("prices", "pear").increment(1));
        oslo.deltasSince(madrid.version()).forEach(madrid::receive);
        assertRefused(() -> bob.read(After.Orchard.class), "Orchard.prices", "@MergeByKey(MapKind.COUNTERS)");
    }

    @Test
    void declaredRename_isReadByBothVersions() {
        ClassHistory history =
                ClassHistory.start("crop", "note", "row").inDocuments().renamed("crop", "plant");
        ReplicatedDocument bed = Replica.builder("oslo")
                .codec(Codec.builder().register(Second.Bed.class, 100, history).build())
                .open()
                .document("bed");
        bed.write(new First.Bed("leek", null, 1));

        bed.updateIfPresent(Second.Bed.class, it -> new Second.Bed(it.plant() + "s", null, 1));

        assertEquals(new First.Bed("leeks", null, 1), bed.read(First.Bed.class));
    }

    @Test
    void restoredDocument_keepsItsLayout() {
        bothHave(new First.Bed("leek", null, 1));
        ann.delete();

        restore(dublin, madrid);

        assertRefused(() -> ann.read(Second.Bed.class), "[crop]");
    }

    record Size(int width, int length) {}

    record Merged(
            @MergeAs(Kind.DOCUMENT) Size size,
            @MergeByKey(valuesAs = Kind.DOCUMENT) Map<String, Size> parts) {}

    @Test
    void recordThatIsDeclaredAsOneValueLater_isRefused_alsoWithoutALayout() {
        record Whole(@MergeAs(Kind.REGISTER) Size size) {}
        record WholeParts(
                @MergeByKey(valuesAs = Kind.REGISTER) Map<String, Size> parts) {}
        ann.update(it -> {
            it.at("size", "width").assign(2);
            it.at("parts", "north", "width").assign(1);
        });

        assertRefused(() -> ann.read(Whole.class), "Whole.size", "Declare it as DOCUMENT");
        assertRefused(() -> ann.read(WholeParts.class), "WholeParts.parts", "@MergeByKey(valuesAs = Kind.DOCUMENT)");
        assertEquals(new Merged(new Size(2, 0), Map.of("north", new Size(1, 0))), ann.read(Merged.class));
    }

    @Test
    void unknownConstantOrCase_ofTheOutermostRecord_isRefused() {
        bothHave(new First.Plot("north", First.Stage.RIPE, new First.Net(3)));
        assertRefused(() -> bob.read(Second.Plot.class), "Plot.stage", "RIPE", "unknown(");
        assertEquals(2, bob.hiddenParts(Second.Plot.class).size());

        bothHave(new First.Plot("north", First.Stage.SOWN, new First.Net(3)));
        assertRefused(() -> bob.find(Second.Plot.class), "Plot.cover");

        bob.update(it -> it.at("cover").remove());
        assertEquals(new Second.Plot("north", Second.Stage.SOWN, null), bob.read(Second.Plot.class));
    }

    @Test
    void declaredSubstitute_standsInForAnUnknownConstant() {
        Codec codec = Codec.builder()
                .register(Second.Stage.class, 100, EnumHistory.start().unknown(Second.Stage.SOWN))
                .build();
        ReplicatedDocument plot = Replica.builder("oslo").codec(codec).open().document("plot");
        plot.update(it -> it.at("stage").assign("RIPE"));

        assertEquals(Second.Stage.SOWN, plot.read(Second.Plot.class).stage());
    }

    @Test
    void deeperUnknownConstants_areLeftOut_andListed() {
        First.Stage ripe = First.Stage.RIPE;
        bothHave(new First.Farm(
                new First.Row(1, ripe), Optional.of(ripe), Set.of(ripe), Map.of(ripe, "soon"), Map.of("pear", ripe)));

        assertEquals(
                new Second.Farm(new Second.Row(1, null), Optional.empty(), Set.of(), Map.of(), Map.of()),
                bob.read(Second.Farm.class));
        assertEquals(
                Set.of(
                        FieldPath.of(Kind.REGISTER, "best", "stage"),
                        FieldPath.of(Kind.REGISTER, "next"),
                        FieldPath.of(Kind.SET, "seen"),
                        FieldPath.of(Kind.REGISTER, "notes", "RIPE"),
                        FieldPath.of(Kind.REGISTER, "stages", "pear")),
                bob.hiddenParts(Second.Farm.class).keySet());
        assertEquals(Map.of(), bob.hiddenParts(First.Farm.class));
    }

    @Test
    void whatAnUploadRuleReads_acceptsOtherVersions() {
        record Counted(@MergeAs(Kind.COUNTER) int name) {}
        ann.write(new First.Plot("north", First.Stage.RIPE, new First.Net(3)));
        dublin.document("bed").write(new First.Bed("leek", null, 1));

        assertTrue(ann.read((Document it) -> it.readUnlessAbsent(Second.Plot.class))
                .isPresent());
        assertTrue(ann.read((Document it) -> it.readUnlessAbsent(Counted.class)).isPresent());
        assertTrue(dublin.document("bed")
                .read((Document it) -> it.readUnlessAbsent(Second.Bed.class))
                .isPresent());
    }
}
