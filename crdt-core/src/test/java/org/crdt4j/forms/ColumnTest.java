// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Column;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.document.Document;
import org.crdt4j.document.FieldPath;
import org.crdt4j.document.Kind;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.error.InsufficientRightsException;
import org.crdt4j.forms.PlainTypes.ByStates;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.GrowOnlySet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Objects in the rows of a table. */
class ColumnTest {

    private static final Codec CODEC = Codec.builder()
            .register(Product.class, 100, Product::getNumber, (Integer number) -> new Product(number))
            .build();

    private final Random random = new Random(1);
    private final Column<PnCounter> visits = CODEC.column(PnCounter.type(), "eu");
    private final Column<AddWinsSet<String>> carts = CODEC.column(AddWinsSet.<String>type(), "eu");

    record Price(int net, int tax) {}

    record Swapped(int tax, int net) {}

    record Offer(Price price) {}

    private static Column<AddWinsSet<Object>> setsOf(Codec.Builder classes) {
        return classes.build().column(AddWinsSet.type(), "eu");
    }

    @ParameterizedTest
    @MethodSource("org.crdt4j.forms.PlainTypes#stateBased")
    <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C>
            void rowsOfTwoPlaces_keepAllChanges_withOneIdentityEach(ByStates<T, D, C> subject) {
        List<Column<T>> places =
                List.of(CODEC.column(subject.type(), "eu"), CODEC.compressed().column(subject.type(), "us"));
        T expected = CODEC.create(subject.type());
        Consumer<T> change = object -> subject.change(object, random).forEach(expected::join);
        byte[] first = places.get(0).update(null, change);
        byte[][] rows = {
            first, first, places.get(0).copy(first), null, places.get(0).merge(null, first)
        };
        for (int step = 0; step < 20; step++) {
            int at = step % rows.length;
            Column<T> place = places.get(at % 2);
            byte[] _ = place.update(rows[at], rolledBack -> subject.change(rolledBack, random));
            rows[at] = place.update(rows[at], change);
            if (random.nextBoolean()) {
                rows[at] = place.merge(rows[at], rows[random.nextInt(rows.length)]);
            }
        }
        T merged = places.get(0).read(Arrays.stream(rows).reduce(null, places.get(0)::merge));
        merged.checkInvariants();
        assertEquals(expected.value(), merged.value());
        assertTrue(merged.replicaIdCount() <= rows.length);
    }

    @ParameterizedTest
    @MethodSource("org.crdt4j.forms.PlainTypes#stateBased")
    <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C> void savedBytes_areTakenOver_andRowsAreLoaded(
            ByStates<T, D, C> subject) {
        Column<T> column = CODEC.column(subject.type(), "eu");
        T object = CODEC.create(subject.type());
        subject.change(object, random);
        byte[] saved = CODEC.compressed().save(object);
        byte[] row =
                column.update(saved, stored -> subject.change(stored, random).forEach(object::join));
        assertEquals(object.value(), CODEC.load(subject.type(), row).value());
        T peer = CODEC.load(subject.type(), saved);
        CODEC.mergeInto(peer, row);
        assertEquals(object.value(), peer.value());
        assertArrayEquals(row, column.merge(row, saved));
        assertArrayEquals(row, column.update(row, unchanged -> {}));
    }

    @Test
    void counter_staysBelow100Bytes() {
        Codec codec = Codec.builder()
                .register(Price.class, 100)
                .register(Offer.class, 101)
                .build();
        var column = codec.column(PnCounter.type(), "a long name ".repeat(20));
        byte[] row = null;
        for (int request = 0; request < 100_000; request++) {
            row = column.update(row, request % 4 == 0 ? PnCounter::decrement : PnCounter::increment);
        }
        assertEquals(50_000, column.read(row).value());
        assertTrue(row.length < 100, row.length + " bytes");
    }

    @Test
    void emptyBytesAndCopies_canBeginManyRows() {
        byte[] ten = visits.update(null, it -> it.increment(10));
        for (byte[] start :
                List.of(visits.update(null, it -> {}), visits.copy(null), visits.merge(null, null), visits.copy(ten))) {
            byte[] both = visits.merge(
                    visits.update(start, it -> it.increment(3)), visits.update(start, it -> it.increment(4)));
            assertEquals(visits.read(start).value() + 7, visits.read(both).value());
        }
    }

    @Test
    void restoredRow_losesNothingUnderANewName() {
        byte[] backup = visits.update(null, PnCounter::increment);
        byte[] sent = visits.update(backup, PnCounter::increment);
        var restored = CODEC.column(PnCounter.type(), "eu-2");
        assertEquals(
                3,
                restored.read(restored.merge(restored.update(backup, PnCounter::increment), sent))
                        .value());
    }

    @Test
    void boundedCounter_keepsItsRights_andTransfersThem() {
        var eu = CODEC.column(BoundedCounter.type(), "eu");
        var us = CODEC.column(BoundedCounter.type(), "us");
        byte[] here = eu.update(eu.update(null, it -> it.increment(5)), BoundedCounter::decrement);
        byte[] there = us.update(here, it -> assertThrows(InsufficientRightsException.class, it::decrement));
        here = eu.update(here, it -> it.transfer(2, eu.identityOf(there).orElseThrow()));
        assertEquals(
                2,
                us.read(us.update(us.merge(there, here), it -> it.decrement(2))).value());
        assertEquals(Optional.empty(), eu.identityOf(eu.copy(here)));
    }

    @Test
    void everyChangedBitAndEveryCut_isRefused() {
        var offers = setsOf(Codec.builder().register(Price.class, 100));
        byte[] row = offers.update(null, set -> set.add(new Price(100, 19)));
        for (int bit = 0; bit < 8 * row.length; bit++) {
            byte[] changed = row.clone();
            changed[bit / 8] ^= (byte) (1 << (bit % 8));
            byte[] cut = Arrays.copyOf(row, bit / 8);
            assertThrows(CorruptDataException.class, () -> offers.read(changed));
            assertThrows(CorruptDataException.class, () -> offers.merge(row, cut));
        }
    }

    @Test
    void malformedRowWithARightChecksum_isRefused() {
        for (String hex :
                List.of("02", "0200", "0208", "020100", "020400", "02047fffffff", "0204ffffffff", "02040000000109")) {
            assertThrows(CorruptDataException.class, () -> visits.read(withChecksum(hex)), hex);
        }
    }

    private static byte[] withChecksum(String hex) {
        byte[] content = HexFormat.of().parseHex(hex);
        var checksum = new CRC32C();
        checksum.update(content);
        return ByteBuffer.allocate(content.length + 4)
                .put(content)
                .putInt((int) checksum.getValue())
                .array();
    }

    @Test
    void otherTypeAndBlankPlace_areRefused() {
        byte[] row = visits.update(null, PnCounter::increment);
        assertThrows(IncompatibleTypeException.class, () -> carts.update(row, cart -> {}));
        assertThrows(IncompatibleTypeException.class, () -> carts.merge(null, row));
        assertThrows(IncompatibleTypeException.class, () -> carts.copy(row));
        assertThrows(IllegalArgumentException.class, () -> CODEC.column(PnCounter.type(), " "));
    }

    @Test
    void reorderedComponents_areRefused_unlessDeclared() {
        var first = setsOf(Codec.builder().register(Price.class, 100).register(Offer.class, 101));
        var swapped = setsOf(Codec.builder().register(Swapped.class, 100));
        byte[] row = first.update(null, set -> set.add(new Price(100, 19)));
        byte[] nested = first.update(null, set -> set.add(List.of(new Offer(new Price(1, 2)))));
        for (byte[] each : List.of(row, nested, first.copy(row), first.merge(null, row))) {
            var refusal = assertThrows(IncompatibleTypeException.class, () -> swapped.read(each));
            assertTrue(refusal.getMessage().contains("Price[net, tax] in the row"), refusal.getMessage());
        }
        assertEquals(
                Set.of("tea"),
                swapped.read(first.update(null, set -> set.add("tea"))).value());

        var declared = setsOf(Codec.builder().register(Swapped.class, 100, ClassHistory.start("net", "tax")));
        assertEquals(Set.of(new Swapped(19, 100)), declared.read(row).value());
        var ignoring = setsOf(Codec.builder().register(Swapped.class, 100).ignoreStoredOrder(100, "net", "tax"));
        assertEquals(
                Set.of(new Swapped(100, 19)),
                swapped.read(ignoring.update(row, set -> {})).value());
    }

    @Test
    void description_outlastsAVersionWithoutTheClass() {
        var knowing = Codec.builder().register(Price.class, 100).build().column(Document.type(), "eu");
        var lacking = Codec.standard().column(Document.type(), "eu");
        byte[] row = lacking.update(
                knowing.update(null, it -> it.at("prices").add(new Price(1, 2))),
                it -> it.at("visits").increment(1));
        Codec swapped = Codec.builder().register(Swapped.class, 100).build();
        assertThrows(IncompatibleTypeException.class, () -> swapped.load(Document.type(), row));
        assertThrows(
                IncompatibleTypeException.class, () -> swapped.mergeInto(new Document(), lacking.merge(null, row)));
        assertArrayEquals(row, knowing.update(row, it -> {}));
    }

    /** These are the examples of wire-format.md. */
    @Test
    void goldenBytes() {
        String header = "0201" + "4d0282941aaf2d69" + "0000000000000007";
        String counter = "018a706e2d636f756e746572" + "01" + "00000000000000000700";
        byte[] row = visits.update(withChecksum(header + counter + "0400"), PnCounter::increment);
        assertEquals(header + counter + "0500" + "f04bdcec", HexFormat.of().formatHex(row));

        Codec codec = Codec.builder().register(Price.class, 100).build();
        var prices = new GrowOnlySet<Price>();
        prices.add(new Price(100, 19));
        String golden = "0206" + "00000019" + "01010164" + "855072696365" + "0102" + "836e6574836e6574" + "8374617880"
                + "018d67726f772d6f6e6c792d736574" + "0112640205c8010526" + "af47f598";
        var column = codec.column(GrowOnlySet.<Price>type(), "eu");
        assertEquals(golden, HexFormat.of().formatHex(column.copy(codec.save(prices))));
        assertEquals(prices, column.read(HexFormat.of().parseHex(golden)));
    }

    @Test
    void recordOfARow_isFoundUnlessItWasDeleted() {
        record Member(String name, String club) {
            Member {
                Objects.requireNonNull(name);
            }
        }
        record Renamed(String name, String team) {}
        var here = Codec.standard().column(Document.type(), "eu");
        var there = Codec.standard().column(Document.type(), "us");
        byte[] row = here.update(null, it -> it.write(new Member("Ann", "chess")));
        byte[] edited = there.update(row, it -> it.write(new Member("Ann", "rowing")));
        byte[] deleted = here.merge(here.update(row, Document::clear), edited);

        assertEquals(Optional.empty(), here.read(null).find(Member.class));
        assertEquals(Optional.of(new Member("Ann", "rowing")), here.read(edited).find(Member.class));
        assertEquals(Optional.empty(), here.read(deleted).find(Member.class));
        assertEquals(
                Set.of(FieldPath.of(Kind.REGISTER, "club")),
                here.read(row).hiddenParts(Renamed.class).keySet());
    }
}
