// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Document;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MapKind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.document.RecordList;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client gets no change of a protected component through, also if the server's own code changes the document concurrently. */
final class ProtectedComponentsTest {

    @MergeAs(Kind.DOCUMENT)
    record Buyer(String name, int rebate) {}

    record Part(String id, long cost) {}

    record Order(
            String title,
            long price,
            Buyer buyer,
            @MergeById("id") List<Part> parts,
            @MergeByKey(MapKind.VALUES) Map<String, Long> rates,
            @MergeAs(Kind.RICH_TEXT) String terms) {}

    /* The price is stored as "amount", the buyer as "customer" and the rebate as "discount". */
    private static final Codec RENAMED = Codec.builder()
            .register(
                    Buyer.class,
                    100,
                    ClassHistory.start("name", "discount")
                            .renamed("discount", "rebate")
                            .inDocuments())
            .register(
                    Order.class,
                    101,
                    ClassHistory.start("title", "amount", "customer", "parts", "rates", "terms")
                            .renamed("amount", "price")
                            .renamed("customer", "buyer")
                            .inDocuments())
            .build();

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private final Server server = devices.server(
            database,
            settings -> settings.codec(RENAMED),
            endpoint -> endpoint.rule(
                    UploadRule.readOnly("order", Order.class, "price", "buyer.rebate", "parts", "rates", "terms")));
    private final Device ann = devices.device("ann", server);
    private final Space office = server.space("s");

    @BeforeEach
    void start() {
        List<Part> parts = List.of(new Part("a", 1), new Part("b", 2), new Part("c", 3));
        Order order = new Order("roof", 100, new Buyer("Cy", 5), parts, Map.of("day", 8L), "net");
        Processes.done(office.confirm(() -> office.document("order").write(order)));
        ann.synced("s");
    }

    @AfterEach
    void close() {
        devices.close();
    }

    private static RecordList<Part> parts(Document order) {
        return order.at("parts").records(Part.class, "id");
    }

    /* Plain values would have other names at the device, which lacks the history. */
    private static Object storedFields(Space space) {
        return space.document("order").read(Document::value);
    }

    /* The change of the office is the later one. */
    private void assertRefused(String component, Consumer<Document> ofAnn, Consumer<Document> ofOffice) {
        ann.goOffline("s");
        ann.space("s").document("order").update(ofAnn);
        long written = System.currentTimeMillis();
        Line.until(() -> System.currentTimeMillis() > written + 1);
        Processes.done(office.confirm(() -> office.document("order").update(ofOffice)));
        Object wanted = storedFields(office);
        ann.goOnline();

        assertEquals(wanted, storedFields(ann.synced("s")));
        assertEquals(wanted, storedFields(office));
        List<SetAsideWork> work = ann.space("s").sync().setAside();
        assertEquals(
                List.of("clients cannot change '" + component + "' of 'order'"),
                work.stream().map(each -> each.reason().message()).toList());
        work.forEach(SetAsideWork::discard);
    }

    @Test
    void aDeletionIsRefusedAlthoughTheOfficeHasWrittenAllProtectedComponentsAgain() {
        assertRefused("price", Document::clear, order -> {
            order.clear();
            order.write(new Order("gutter", 300, new Buyer("Cy", 0), List.of(), Map.of(), ""));
        });
        assertRefused("price", Document::clear, order -> order.at("amount").assign(400L));
    }

    @Test
    void theRemovalOfANestedRecordIsRefusedAlthoughTheOfficeHasWrittenItsProtectedComponentAgain() {
        assertRefused(
                "buyer.rebate",
                order -> order.at("customer").remove(),
                order -> order.at("customer", "discount").assign(6));
    }

    @Test
    void anOverruledWriteIsRefusedUnderEachNameOfARenamedComponent() {
        assertRefused(
                "price",
                order -> order.at("amount").assign(1L),
                order -> order.at("amount").assign(300L));
        assertRefused(
                "price",
                order -> order.at("price").assign(1L),
                order -> order.at("amount").assign(400L));
        assertRefused(
                "buyer.rebate",
                order -> order.at("customer", "discount").assign(99),
                order -> order.at("customer", "discount").assign(6));
    }

    @Test
    void anOverruledWriteInsideAListOrAMapIsRefused() {
        assertRefused(
                "parts",
                order -> parts(order).update("a", part -> new Part("a", 0)),
                order -> parts(order).update("a", part -> new Part("a", 7)));
        assertRefused(
                "rates",
                order -> order.at("rates", "day").assign(0L),
                order -> order.at("rates", "day").assign(9L));
    }

    @Test
    void anOverruledMoveIsRefused() {
        assertRefused(
                "parts",
                order -> parts(order).moveToEnd("a"),
                order -> parts(order).moveBefore("a", "c"));
    }

    @Test
    void anEditOfAnItemThatTheOfficeHasRemovedIsRefused() {
        assertRefused(
                "parts",
                order -> parts(order).update("a", part -> new Part("a", 9)),
                order -> parts(order).remove("a"));
    }

    @Test
    void formattingAProtectedTextIsRefused() {
        assertRefused(
                "terms",
                order -> order.at("terms").updateRichText(text -> text.mark(0, 3, "link", "elsewhere")),
                order -> {});
    }

    @Test
    void otherFieldsCanBeRemovedAndAValueCanBeCorrected() {
        ann.goOffline("s");
        var order = ann.space("s").document("order");
        order.update(it -> it.at("title").remove());
        order.update(it -> it.at("customer", "name").remove());
        order.update(it -> it.at("amount").assign(1L));
        order.update(it -> it.at("amount").assign(100L));
        ann.space("s").document("order/2").update(it -> it.at("amount").assign(0L));
        ann.goOnline();
        ann.synced("s").document("order/2").delete();

        assertEquals(List.of(), ann.synced("s").sync().setAside());
        assertEquals(
                new Buyer(null, 5), office.document("order").read(Order.class).buyer());
        assertFalse(office.document("order/2").exists());
    }

    @Test
    void aRemovalThatArrivesAsAStateIsNoDeletion() {
        ann.goOffline("s");
        ann.space("s").document("order").update(it -> it.at("title").remove());
        ann.space("s")
                .update(
                        tx -> { // too large for one message
                            for (int key = 0; key < 20; key++) {
                                tx.map("photos").put(key, "x".repeat(5_000));
                            }
                        });
        Server other = devices.server(
                database,
                settings -> settings.codec(RENAMED),
                endpoint ->
                        endpoint.maxMessageBytes(64 << 10).rule(UploadRule.readOnly("order", Order.class, "price")));
        ann.cable().leadTo(other.endpoint());
        ann.goOnline();

        assertEquals(List.of(), ann.synced("s").sync().setAside());
        assertFalse(other.space("s").document("order").toMap().containsKey("title"));
    }
}
