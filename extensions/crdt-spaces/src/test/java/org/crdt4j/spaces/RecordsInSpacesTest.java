// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Line.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedRecord;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Conditional saves and JSON work at a server and on a device as they do at a replica. */
final class RecordsInSpacesTest {

    record Ticket(
            int id,
            String agent,
            Optional<LocalDate> due,
            @MergeAs(Kind.COUNTER) int minutes) {

        Ticket takenBy(String other) {
            return new Ticket(id, other, due, minutes + 1);
        }
    }

    private static final Ticket FIRST = new Ticket(1, "", Optional.empty(), 0);
    private static final Optional<LocalDate> APRIL = Optional.of(LocalDate.of(2026, 4, 1));

    private final Devices devices = new Devices();
    private final Server server = devices.server(new MemoryStore());
    private final Device phone = devices.device("ann", server);

    @AfterEach
    void close() {
        devices.close();
    }

    private static ReplicatedRecord<Ticket> ticketIn(ReplicaObjects objects) {
        return objects.table("ticket", Integer.class, Ticket.class).at(1);
    }

    private ReplicatedRecord<Ticket> createdAndOnThePhone() {
        ticketIn(server.space("desk")).create(FIRST);
        ReplicatedRecord<Ticket> ticket = ticketIn(phone.synced("desk"));
        until(() -> ticket.find().isPresent());
        return ticket;
    }

    @Test
    void conditionalSave_seesEachChangeThatHasArrived() {
        ReplicatedRecord<Ticket> onPhone = createdAndOnThePhone();
        ReplicatedRecord<Ticket> atServer = ticketIn(server.space("desk"));

        assertTrue(onPhone.saveIfUnchanged(FIRST, FIRST.takenBy("ann")));
        until(() -> atServer.find().equals(onPhone.find()));
        assertFalse(atServer.saveIfUnchanged(FIRST, FIRST.takenBy("bob")));
        server.space("desk").update(tx -> assertTrue(ticketIn(tx).saveIfUnchanged(FIRST.takenBy("ann"), FIRST)));

        until(() -> onPhone.find().equals(Optional.of(FIRST)));
        assertFalse(onPhone.saveIfUnchanged(FIRST.takenBy("ann"), FIRST));
    }

    @Test
    void conditionalSave_onADeviceThatIsOffline_succeedsBesideThatOfTheServer() {
        ReplicatedRecord<Ticket> onPhone = createdAndOnThePhone();
        ReplicatedRecord<Ticket> atServer = ticketIn(server.space("desk"));
        phone.goOffline("desk");

        assertTrue(atServer.saveIfUnchanged(FIRST, FIRST.takenBy("bob")));
        assertTrue(onPhone.saveIfUnchanged(FIRST, FIRST.takenBy("ann")));
        phone.goOnline();

        until(() ->
                atServer.find().orElseThrow().minutes() == 2 && atServer.find().equals(onPhone.find()));
    }

    @Test
    void json_isConvertedOrRefused_atTheServerAndOnADevice() {
        ReplicatedRecord<Ticket> onPhone = createdAndOnThePhone();
        ReplicatedRecord<Ticket> atServer = ticketIn(server.space("desk"));

        for (ReplicatedRecord<Ticket> ticket : List.of(onPhone, atServer)) {
            assertThrows(
                    IllegalArgumentException.class, () -> ticket.document().write(Map.of(), Map.of("due", "soon")));
            assertThrows(
                    IllegalArgumentException.class,
                    () -> ticket.document().update(it -> {
                        it.at("minutes").increment(5);
                        it.at("agent").assign(7);
                    }));
            ticket.document().write(Map.of(), Map.of("due", "2026-04-01", "minutes", 1.0));
        }

        Optional<Ticket> wanted = Optional.of(new Ticket(1, "", APRIL, 2));
        until(() -> atServer.find().equals(wanted) && onPhone.find().equals(wanted));
        assertEquals(List.of(), phone.losses());
    }

    @Test
    void tableThatWasOpenedInASpace_checksTheJsonOfLaterRequests_andNotThatOfOtherSpaces() {
        ticketIn(server.space("desk")).create(FIRST);
        Map<String, Object> json = Map.of("due", "soon");

        assertThrows(
                IllegalArgumentException.class,
                () -> server.space("desk").document("ticket/1").write(json));
        assertThrows(
                IllegalArgumentException.class,
                () -> server.space("desk").update(tx -> tx.document("ticket/1").write(json)));
        server.space("notes").document("ticket/1").write(json);

        assertEquals(Optional.of(FIRST), ticketIn(server.space("desk")).find());
        assertEquals(json, server.space("notes").document("ticket/1").toMap());
    }
}
