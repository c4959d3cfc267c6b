// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Lattice;
import org.crdt4j.crdt.LatticeVariable;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.document.Document;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OperationObject;
import org.crdt4j.op.SourceId;
import org.crdt4j.register.MaxRegister;
import org.crdt4j.set.ConfirmationSet;
import org.crdt4j.set.GrowOnlySet;
import org.crdt4j.set.TwoPhaseSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Within an update, a mutator refuses a key or an element before it changes anything, as its handle does. */
final class RefusalsInUpdatesTest {

    private static final String TOO_LONG = "x".repeat(2_000_000);

    private record Unregistered(int number) {}

    private record Upload(String name, Set<byte[]> checksums) {}

    private final Replica replica = Replica.builder("eu").open();
    private final List<Object> reports = new ArrayList<>();

    @AfterEach
    void close() {
        replica.close();
    }

    private void listen() {
        replica.onChange("", report -> reports.add(report.change()));
    }

    @Test
    void refusedOperation_changesNothing_andTheReplicaGoesOn() {
        var tags = replica.object("tags", OperationObject.of(OpAddWinsSet.<Object>type()));
        tags.update(log -> log.update(set -> set.add("tea")));
        listen();

        assertThrows(
                IllegalArgumentException.class,
                () -> tags.update(log -> log.update(set -> set.add(new Unregistered(1)))));
        assertThrows(
                LimitExceededException.class,
                () -> tags.update(
                        log -> log.accept(new SourceId("tags", 0, 0), Instant.EPOCH, set -> set.add(TOO_LONG))));

        assertEquals(List.of(), reports);
        tags.update(log -> log.update(set -> set.add("milk")));
        try (Replica peer = Replica.builder("us").open()) {
            var atPeer = peer.operations("tags", OpAddWinsSet.<Object>type());
            replica.deltasSince(peer.version()).forEach(peer::receive);
            assertEquals(Set.of("tea", "milk"), atPeer.value());
        }
    }

    @Test
    void refusedRemovalInAChild_keepsTheValueThatTheUpdateHasReplaced() {
        var shops = replica.mapOf("prices", LastWriterWinsMap.<String, Integer>type());
        shops.update("cork", prices -> prices.put("tea", 3));

        assertThrows(
                LimitExceededException.class,
                () -> shops.update("cork", prices -> {
                    prices.put("tea", 4);
                    prices.remove(TOO_LONG);
                }));

        assertEquals(Map.of("cork", Map.of("tea", 3)), shops.snapshot());
    }

    @Test
    void refusedElementOfARecordInAChild_keepsTheRecord_andNamesItsComponent() {
        var uploads = replica.mapOf("uploads", Document.type());
        Upload first = new Upload("plan.txt", Set.of());
        uploads.update("u-1", it -> it.write(first));

        var refusal = assertThrows(
                IllegalArgumentException.class,
                () -> uploads.update("u-1", it -> it.write(new Upload("plan.pdf", Set.of(new byte[] {1})))));

        assertTrue(refusal.getMessage().contains("Upload.checksums"), refusal::getMessage);
        assertEquals(Optional.of(first), uploads.read("u-1", it -> it.read(Upload.class)));
    }

    @Test
    void transactionThatCatchesARefusal_keepsItsOtherChanges() {
        replica.update(tx -> {
            var prices = tx.object("prices", LastWriterWinsMap.<String, Integer>type());
            assertThrows(LimitExceededException.class, () -> prices.update(it -> it.remove(TOO_LONG)));
            prices.update(it -> it.put("tea", 3));
        });

        assertEquals(Map.of("tea", 3), replica.map("prices").snapshot());
    }

    @Test
    void listenerOfAGrowOnlySet_hearsOnlyOfAcceptedElements() {
        listen();

        assertThrows(
                IllegalArgumentException.class,
                () -> replica.object("seen", GrowOnlySet.type()).update(it -> {
                    it.add("first");
                    it.addAll(List.of("second", new Unregistered(1)));
                }));

        assertEquals(Set.of("first"), replica.growOnlySet("seen").snapshot());
        assertEquals(List.of(new SetChange<>(Set.of("first"), Set.of())), reports);
    }

    @Test
    void refusedRemovalOfSeveralElementsOfATwoPhaseSet_removesNone() {
        replica.twoPhaseSet("tokens").add("first");

        assertThrows(
                LimitExceededException.class,
                () -> replica.object("tokens", TwoPhaseSet.type())
                        .update(it -> it.removeAll(List.of("first", TOO_LONG))));

        assertEquals(Set.of("first"), replica.twoPhaseSet("tokens").snapshot());
    }

    @Test
    void refusedSeal_keepsTheEarlierConfirmationOfTheUpdate() {
        var votes = replica.object("votes", ConfirmationSet.type());

        assertThrows(
                IllegalArgumentException.class,
                () -> votes.update(it -> {
                    it.confirm("ann");
                    it.seal(Set.of("ann", new Unregistered(1)), 1);
                }));
        assertFalse(votes.<Boolean>read(ConfirmationSet::isConfirmed));

        votes.update(it -> it.seal(Set.of("ann")));
        assertTrue(votes.<Boolean>read(ConfirmationSet::isConfirmed));
    }

    /** Only the format of a lattice knows what can be encoded, so the whole update is taken back. */
    @Test
    void listenerOfALatticeOfTheApplication_hearsNothingOfARefusedUpdate() {
        var seen = replica.object("seen", LatticeVariable.type("union", Lattice.union()));
        listen();

        assertThrows(IllegalArgumentException.class, () -> seen.update(it -> it.update(Set.of(new Unregistered(1)))));
        seen.update(it -> it.update(Set.of("first")));

        assertEquals(List.of(new ValueChange<>(Set.of(), Set.of("first"))), reports);
    }

    @Test
    void nullKeyInALatticeOfMaps_isRefused_andTheOtherKeysStayReadable() {
        Lattice<Map<String, Optional<Integer>>> scores = Lattice.mapOf(Lattice.maxOf());
        var best = replica.object("best", LatticeVariable.type("scores", scores));
        best.update(it -> it.update(Map.of("ann", Optional.of(7))));
        Map<String, Optional<Integer>> withNull = new LinkedHashMap<>(Map.of("bob", Optional.of(3)));
        withNull.put(null, Optional.of(1));

        assertThrows(NullPointerException.class, () -> best.update(it -> it.update(withNull)));

        assertEquals(Map.of("ann", Optional.of(7)), Map.copyOf(best.read(LatticeVariable::value)));
    }

    @Test
    void nullElementInAUnion_isRefused_andTheOtherElementsStayReadable() {
        var seen = replica.object("seen", LatticeVariable.type("union", Lattice.<String>union()));
        seen.update(it -> it.update(Set.of("first")));

        assertThrows(NullPointerException.class, () -> seen.update(it -> it.update(Collections.singleton(null))));

        assertEquals(Set.of("first"), Set.copyOf(seen.read(LatticeVariable::value)));
    }

    private record Version(String text) implements Comparable<Version> {
        @Override
        public int compareTo(Version other) {
            return text.compareTo(other.text);
        }
    }

    /** An array cannot be a key, but it can be the stored form of one. */
    @Test
    void classThatIsStoredAsAnArray_isAccepted() {
        Codec codec = Codec.builder()
                .register(
                        Version.class,
                        100,
                        version -> version.text.getBytes(StandardCharsets.UTF_8),
                        bytes -> new Version(new String(bytes, StandardCharsets.UTF_8)))
                .build();
        Version version = new Version("2");
        try (Replica writer = Replica.builder("writer").codec(codec).open()) {
            writer.object("latest", MaxRegister.<Version>type()).update(it -> it.assign(version));
            writer.object("all", GrowOnlySet.type()).update(it -> it.add(version));

            assertEquals(
                    Optional.of(version), writer.<Version>maxRegister("latest").value());
            assertEquals(Set.of(version), writer.growOnlySet("all").snapshot());
        }
    }
}
