// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Document;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.document.OrElse;
import org.crdt4j.document.RecordList;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client can edit the items of lists and maps, but gets no change of their protected components through. */
@Tag("slow")
final class ProtectedItemsTest {

    record Line(String id, int quantity, long price) {}

    @MergeAs(Kind.DOCUMENT)
    record Tax(String note, @OrElse("19") int percent) {}

    record Rate(
            String label,
            Tax tax,
            Optional<Tax> extra,
            @MergeAs(Kind.COUNTER) long uses,
            @MergeAs(Kind.RICH_TEXT) String terms) {}

    record Section(String id, @MergeById("id") List<Line> lines) {}

    record Annex(@MergeByKey @MergeById("id") Map<Integer, List<Section>> floors) {}

    record Order(
            String title,
            @MergeById("id") List<Line> lines,
            @MergeByKey Map<String, Rate> rates,
            Optional<Annex> annex) {}

    /* The server also reads the price from "cost" and the lines from "rows". The device does not know these names. */
    private static final Codec RENAMED = Codec.builder()
            .register(
                    Line.class,
                    100,
                    ClassHistory.start("id", "quantity", "price")
                            .inDocuments()
                            .renamed("price", "cost")
                            .renamed("cost", "price"))
            .register(
                    Order.class,
                    101,
                    ClassHistory.start("title", "lines", "rates", "annex")
                            .inDocuments()
                            .renamed("lines", "rows")
                            .renamed("rows", "lines"))
            .build();

    private static final String PRICE = "lines.price";
    private static final String PERCENT = "rates.tax.percent";
    private static final String DEEP = "annex.floors.lines.price";
    private static final UploadRule<String> RULE = UploadRule.readOnly(
            "order", Order.class, PRICE, PERCENT, "rates.extra.percent", "rates.uses", "rates.terms", DEEP);

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private final Server server =
            devices.server(database, settings -> settings.codec(RENAMED), endpoint -> endpoint.rule(RULE));
    private final Device ann = devices.device("ann", server);
    private final Space office = server.space("s");

    @BeforeEach
    void start() {
        Section hall = new Section("hall", List.of(new Line("x", 1, 7)));
        Order order = new Order(
                "roof",
                List.of(new Line("a", 1, 100), new Line("b", 2, 200), new Line("free", 3, 0)),
                Map.of("day", new Rate("Day", new Tax("low", 7), Optional.empty(), 0, "net"), "plain", plainRate()),
                Optional.of(new Annex(Map.of(1, List.of(hall, new Section("empty", List.of()))))));
        atOffice(it -> it.write(order));
    }

    @AfterEach
    void close() {
        devices.close();
    }

    private static Rate plainRate() {
        return new Rate("Plain", new Tax("usual", 19), Optional.empty(), 0, "");
    }

    private static RecordList<Line> lines(Document order) {
        return order.at("lines").records(Line.class, "id");
    }

    private static RecordList<Section> sections(Document order) {
        return order.at("annex", "floors", "1").records(Section.class, "id");
    }

    private static Object storedFields(Space space) {
        return space.document("order").read(Document::value);
    }

    private Order order() {
        return office.document("order").read(Order.class);
    }

    private void atOffice(Consumer<Document> change) {
        done(office.confirm(() -> office.document("order").update(change)));
        ann.synced("s");
    }

    /* The change of the office is the later one. Returns the reasons of the refusals. */
    private List<String> concurrently(Consumer<Document> ofAnn, Consumer<Document> ofOffice, boolean isRefused) {
        ann.goOffline("s");
        ann.space("s").document("order").update(ofAnn);
        long written = System.currentTimeMillis();
        until(() -> System.currentTimeMillis() > written + 1);
        done(office.confirm(() -> office.document("order").update(ofOffice)));
        Object earlier = storedFields(office);
        ann.goOnline();

        assertEquals(storedFields(ann.synced("s")), storedFields(office));
        List<SetAsideWork> work = ann.space("s").sync().setAside();
        List<String> reasons =
                work.stream().map(each -> each.reason().message()).toList();
        work.forEach(SetAsideWork::discard);
        assertEquals(isRefused, earlier.equals(storedFields(office)), reasons::toString);
        return reasons;
    }

    private void assertRefused(String component, Consumer<Document> ofAnn, Consumer<Document> ofOffice) {
        assertEquals(
                List.of("clients cannot change '" + component + "' of 'order'"), concurrently(ofAnn, ofOffice, true));
    }

    private void assertRefused(String component, Consumer<Document> ofAnn) {
        assertRefused(component, ofAnn, it -> {});
    }

    private void assertAccepted(Consumer<Document> ofAnn, Consumer<Document> ofOffice) {
        assertEquals(List.of(), concurrently(ofAnn, ofOffice, false));
    }

    private void assertAccepted(Consumer<Document> ofAnn) {
        assertAccepted(ofAnn, it -> {});
    }

    @Test
    void itemsCanBeChangedAndMoved() {
        assertAccepted(
                it -> lines(it).update("a", line -> new Line("a", 5, line.price())),
                it -> it.at("lines", "a", "price").assign(150L));
        assertAccepted(it -> lines(it).moveToEnd("a"));
        assertAccepted(it -> it.at("rates", "day", "tax", "note").remove());
        assertAccepted(it ->
                it.at("annex", "floors", "1", "hall", "lines", "x", "quantity").assign(2));
        assertAccepted(it -> sections(it).moveToEnd("hall"));

        assertEquals(List.of(new Line("b", 2, 200), new Line("free", 3, 0), new Line("a", 5, 150)), order().lines());
    }

    @Test
    void aProtectedComponentCannotBeChanged() {
        assertRefused(PRICE, it -> lines(it).update("a", line -> new Line("a", 1, 1)));
        assertRefused(PRICE, it -> it.at("lines", "a", "price").remove());
        assertRefused(PRICE, it -> it.at("lines", "free", "price").assign("none"));
        assertRefused(PERCENT, it -> it.at("rates", "day", "tax").remove());
        assertRefused(
                "rates.extra.percent",
                it -> it.at("rates", "day", "extra", "percent").assign(0));
        assertRefused("rates.uses", it -> it.at("rates", "day", "uses").increment(1));
        assertRefused(
                "rates.terms",
                it -> it.at("rates", "day", "terms").updateRichText(text -> text.mark(0, 3, "link", "elsewhere")));
        assertRefused(
                DEEP,
                it -> it.at("annex", "floors", "1", "hall", "lines", "x", "price")
                        .assign(1L));
    }

    @Test
    void itemsAreAddedAndRemovedOnlyWithTheDefault() {
        assertRefused(PRICE, it -> lines(it).add(new Line("c", 1, 5)));
        assertRefused(PRICE, it -> lines(it).remove("a"));
        assertRefused(PERCENT, it -> it.at("rates", "night", "tax", "percent").assign(0));
        assertRefused(PERCENT, it -> it.at("rates", "day").remove());
        assertRefused(DEEP, it -> sections(it).add(new Section("loft", List.of(new Line("y", 1, 1)))));

        assertAccepted(it -> lines(it).add(new Line("c", 1, 0)));
        assertAccepted(it -> lines(it).remove("free"));
        assertAccepted(it -> it.at("rates", "night", "tax", "percent").assign(19));
        assertAccepted(it -> it.at("rates", "day", "extra", "note").assign("more"));
        assertAccepted(it -> it.at("rates", "plain").remove());
        assertAccepted(it -> sections(it).add(new Section("loft", List.of(new Line("y", 1, 0)))));
        assertAccepted(it -> sections(it).remove("empty"));
    }

    @Test
    void anItemCannotBeReplaced() {
        for (long price : new long[] {0, 1, 100}) {
            assertRefused(PRICE, it -> {
                lines(it).remove("a");
                lines(it).add(new Line("a", 9, price));
            });
        }
        assertRefused(PRICE, it -> it.at("lines", "a", "id").assign("b"));
        assertRefused(PRICE, it -> it.at("lines", "a", "@id").remove());
        assertAccepted(it -> {
            lines(it).remove("free");
            lines(it).add(new Line("free", 9, 0));
        });
    }

    @Test
    void anItemThatIsRemovedAndAddedInSeparateChangesKeepsItsPrice() {
        ann.goOffline("s");
        ann.space("s").document("order").update(it -> lines(it).remove("a"));
        ann.space("s").document("order").update(it -> lines(it).add(new Line("a", 9, 0)));
        ann.goOnline();

        assertEquals(storedFields(ann.synced("s")), storedFields(office));
        assertEquals(
                List.of(100L),
                order().lines().stream()
                        .filter(line -> line.id().equals("a"))
                        .map(Line::price)
                        .toList());
    }

    @Test
    void whatContainsProtectedValuesCannotBeRemoved() {
        assertRefused(PRICE, Document::clear);
        assertRefused(PRICE, it -> it.at("lines").remove());
        assertRefused(PERCENT, it -> it.at("rates").remove());
        assertRefused(DEEP, it -> it.at("annex").remove());
        assertRefused(DEEP, it -> it.at("annex", "floors", "1").remove());
        assertRefused(DEEP, it -> sections(it).remove("hall"));
        assertRefused(DEEP, it -> it.at("annex", "floors", "1", "hall", "@id").remove());
    }

    @Test
    void aDocumentWithDefaultsCanBeCreatedAndDeleted() {
        var other = ann.space("s").document("order/2");
        Order order = new Order("new", List.of(new Line("a", 1, 0)), Map.of("plain", plainRate()), Optional.empty());
        done(ann.space("s").sync().confirm(() -> other.write(order)));
        assertEquals(order, office.document("order/2").read(Order.class));

        done(ann.space("s").sync().confirm(other::delete));
        assertFalse(office.document("order/2").exists());
    }

    @Test
    void aRemovalIsRefusedIfTheOfficeHasSetTheValueMeanwhile() {
        assertRefused(
                PRICE,
                it -> lines(it).remove("free"),
                it -> it.at("lines", "free", "price").assign(5L));
        assertRefused(
                PERCENT,
                it -> it.at("rates", "plain").remove(),
                it -> it.at("rates", "plain", "tax", "percent").assign(5));
        assertRefused(
                DEEP,
                it -> sections(it).remove("empty"),
                it -> sections(it).update("empty", section -> new Section("empty", List.of(new Line("z", 1, 5)))));
    }

    @Test
    void anOverruledWriteIsRefusedUnderEachName() {
        assertRefused(
                PRICE,
                it -> it.at("lines", "a", "price").assign(1L),
                it -> it.at("lines", "a", "price").assign(300L));
        assertRefused(
                PRICE,
                it -> it.at("lines", "a", "cost").assign(1L),
                it -> it.at("lines", "a", "price").assign(400L));
        assertRefused(PRICE, it -> it.at("lines", "free", "cost").assign(1L));
        assertRefused(PRICE, it -> it.at("rows").records(Line.class, "id").add(new Line("a", 1, 1)));
    }

    @Test
    void anItemCannotHideOneThatIsStoredUnderAnotherNameOfTheList() {
        atOffice(it -> {
            it.at("title").remove();
            it.at("lines").remove();
        });
        Server unguarded = devices.server(database);
        Space other = unguarded.space("s");
        done(other.confirm(() -> other.document("order")
                .update(it -> it.at("rows").records(Line.class, "id").add(new Line("r", 1, 50)))));
        office.refresh();
        ann.synced("s");

        assertRefused(PRICE, it -> lines(it).add(new Line("r", 1, 0)));
    }

    @Test
    void aFieldOfAnotherKindIsRefused() {
        assertRefused(PRICE, it -> UncheckedEdits.increment(it, "lines", "a", "price"));
        assertRefused(PRICE, it -> UncheckedEdits.assign(it, "cheap", "lines", "a"));
        assertRefused(PRICE, it -> UncheckedEdits.assign(it, List.of(), "lines"));
        assertRefused(PERCENT, it -> UncheckedEdits.assign(it, 0, "rates", "day", "tax"));
        assertRefused(PERCENT, it -> UncheckedEdits.assign(it, 0, "rates", "day"));
        assertRefused(DEEP, it -> UncheckedEdits.assign(it, 0, "annex", "floors", "first", "hall"));
    }

    @Test
    void onlyOtherComponentsCanBeWrittenIntoARemovedItem() {
        assertRefused(
                PRICE,
                it -> it.at("lines", "a", "price").assign(1L),
                it -> lines(it).remove("a"));
        assertAccepted(
                it -> it.at("lines", "b", "quantity").assign(7), it -> lines(it).remove("b"));
        assertAccepted(it -> lines(it).add(new Line("b", 1, 0)));
        assertRefused(
                DEEP,
                it -> it.at("annex", "floors", "1", "hall", "lines", "x", "price")
                        .assign(1L),
                it -> sections(it).remove("hall"));
    }

    @Test
    void aValueThatIsLeftOfARemovedItemCannotBeShownAgain() {
        atOffice(it -> it.at("lines", "a", "@id").remove());

        assertRefused(PRICE, it -> it.at("lines", "a", "@id").assignMultiValue("id"));
        assertAccepted(it -> lines(it).add(new Line("a", 1, 0)));
    }

    @Test
    void aValueCanBeCorrected() {
        ann.goOffline("s");
        ann.space("s")
                .document("order")
                .update(it -> it.at("lines", "a", "price").assign(1L));
        ann.space("s")
                .document("order")
                .update(it -> it.at("lines", "a", "price").assign(100L));
        ann.goOnline();

        assertEquals(List.of(), ann.synced("s").sync().setAside());
    }

    @Test
    void anUploadAsOneStateIsCheckedToo() {
        Server small = devices.server(
                database,
                settings -> settings.codec(RENAMED),
                endpoint -> endpoint.maxMessageBytes(64 << 10).rule(RULE));
        ann.cable().leadTo(small.endpoint());
        for (String field : List.of("quantity", "price")) {
            ann.goOffline("s");
            ann.space("s")
                    .document("order")
                    .update(it -> it.at("lines", "a", field).assign(8));
            ann.space("s").update(tx -> {
                for (int key = 0; key < 20; key++) {
                    tx.map(field).put(key, "x".repeat(5_000));
                }
            });
            ann.goOnline();
            ann.synced("s");
        }

        assertEquals(1, ann.space("s").sync().setAside().size());
        assertEquals(
                new Line("a", 8, 100),
                small.space("s").document("order").read(Order.class).lines().get(0));
    }

    @Test
    void aListThatIsStillStoredAsWholeValuesIsProtectedWholeUntilItIsConverted() {
        atOffice(it -> {
            it.at("lines").remove();
            UncheckedEdits.assign(it, List.of(new Line("a", 1, 100)), "lines");
        });
        Device bob = devices.device("bob", server);
        var order = bob.synced("s").document("order");
        order.update(it -> it.at("title").assign("gutter"));
        order.update(it -> it.at("lines").remove());
        assertEquals(1, bob.synced("s").sync().setAside().size());
        bob.space("s").sync().setAside().forEach(SetAsideWork::discard);
        order.update(it -> UncheckedEdits.assignMultiValue(it, "id", "lines", "a", "@id"));

        assertEquals(1, bob.synced("s").sync().setAside().size());
        assertEquals("gutter", order().title());
        assertEquals(List.of(new Line("a", 1, 100)), order().lines());

        atOffice(it -> lines(it).convert());
        assertAccepted(it -> it.at("lines", "a", "quantity").assign(2));
    }

    record Whole(
            @MergeAs(Kind.MOVABLE_LIST) List<Line> moved,
            List<Line> plain,
            @MergeByKey(valuesAs = Kind.REGISTER) Map<String, Line> byName) {}

    @Test
    void aPathIntoWholeValuesOrToNoComponentIsRefusedAtOnce() {
        for (String name : List.of("moved", "plain", "byName")) {
            String message = assertThrows(
                            IllegalArgumentException.class, () -> UploadRule.readOnly("", Whole.class, name + ".price"))
                    .getMessage();
            assertTrue(message.contains("@MergeById") && message.endsWith("protect all of '" + name + "'"), message);
        }
        assertThrows(IllegalArgumentException.class, () -> UploadRule.readOnly("", Order.class, "lines.prize"));
        assertThrows(IllegalArgumentException.class, () -> UploadRule.readOnly("", Order.class, "lines."));
    }

    private static final AtomicInteger COSTS_READ = new AtomicInteger();

    record Cost(long cents) {
        Cost {
            COSTS_READ.incrementAndGet();
        }
    }

    record Entry(int id, int quantity, Cost cost) {}

    record Ledger(@MergeById("id") List<Entry> entries) {}

    @Test
    void aCheckReadsOnlyTheChangedItems() {
        Server other = devices.server(
                new MemoryStore(),
                settings -> settings,
                endpoint -> endpoint.rule(UploadRule.readOnly("", Ledger.class, "entries.cost")));
        Ledger ledger = new Ledger(IntStream.range(0, 300)
                .mapToObj(id -> new Entry(id, 1, new Cost(5)))
                .toList());
        done(other.space("s").confirm(() -> other.space("s").document("ledger").write(ledger)));
        Space space = devices.device("bob", other).synced("s");
        COSTS_READ.set(0);

        done(space.sync()
                .confirm(() -> space.document("ledger")
                        .update(it -> it.at("entries", "7", "quantity").assign(2))));

        assertTrue(COSTS_READ.get() < 30, COSTS_READ::toString);
    }
}
