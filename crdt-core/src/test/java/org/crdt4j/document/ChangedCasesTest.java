// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.EnumHistory;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

/** The cases of a sealed type follow their histories, whether or not the first version has registered them. */
@SuppressWarnings("SameNameButDifferent") // the two versions of a class have the same name
class ChangedCasesTest {

    interface Old {
        sealed interface Delivery {}

        enum Speed {
            SLOW,
            FAST,
            NIGHT
        }

        record Site(String town) {}

        record Pickup() implements Delivery {}

        record Parcel(String receiver, Speed speed, Site site, int floor) implements Delivery {}

        record Order(Delivery delivery, Set<Delivery> offered) {}
    }

    interface New {
        sealed interface Delivery {}

        enum Speed {
            SLOW,
            EXPRESS
        }

        record Site(String city) {}

        record Pickup() implements Delivery {}

        record Parcel(String addressee, Speed speed, Site site, String floor) implements Delivery {}

        record Order(Delivery delivery, Set<Delivery> offered) {}
    }

    record Offers(Set<Old.Delivery> offered) {}

    private static Codec.Builder histories() {
        return Codec.builder()
                .register(
                        New.Parcel.class,
                        100,
                        ClassHistory.start("receiver", "speed", "site", "floor")
                                .renamed("receiver", "addressee")
                                .removed("floor", -1)
                                .added("floor", "ground"))
                .register(
                        New.Speed.class,
                        101,
                        EnumHistory.start().renamed("FAST", New.Speed.EXPRESS).removed("NIGHT", New.Speed.SLOW))
                .register(New.Site.class, 102, ClassHistory.start("town").renamed("town", "city"));
    }

    private static Old.Order oldOrder(Old.Speed speed, int floor) {
        Old.Parcel parcel = new Old.Parcel("Ann", speed, new Old.Site("Cork"), floor);
        return new Old.Order(parcel, Set.of(parcel, new Old.Pickup()));
    }

    private static New.Order newOrder(New.Speed speed) {
        New.Parcel parcel = new New.Parcel("Ann", speed, new New.Site("Cork"), "ground");
        return new New.Order(parcel, Set.of(parcel, new New.Pickup()));
    }

    private static void check(Codec.Builder writing, Record written, Codec.Builder reading, Record expected) {
        Replica writer = Replica.builder("writer")
                .codec(writing.register(written.getClass(), 110).build())
                .open();
        Replica reader = Replica.builder("reader")
                .codec(reading.register(expected.getClass(), 110).build())
                .open();
        writer.document("document").write(written);
        writer.register("value").assign(written);
        writer.deltasSince(reader.version()).forEach(reader::receive);
        assertEquals(written, writer.document("document").read(written.getClass()));
        assertEquals(expected, reader.document("document").read(expected.getClass()));
        assertEquals(Optional.of(expected), reader.register("value").value());
    }

    @Test
    void bothVersionsReadEachOther() {
        check(Codec.builder(), oldOrder(Old.Speed.FAST, 2), histories(), newOrder(New.Speed.EXPRESS));
        check(Codec.builder(), oldOrder(Old.Speed.NIGHT, 2), histories(), newOrder(New.Speed.SLOW));
        Replica older = Replica.builder("older").open();
        send(writing(histories(), newOrder(New.Speed.EXPRESS)), older);
        assertEquals(oldOrder(Old.Speed.FAST, -1), older.document("order").read(Old.Order.class));
    }

    @Test
    void theFirstVersionMayHaveRegisteredTheCase() {
        Supplier<Codec.Builder> first = () -> Codec.builder()
                .register(Old.Parcel.class, 100)
                .register(Old.Speed.class, 101)
                .register(Old.Site.class, 102);
        check(first.get(), oldOrder(Old.Speed.FAST, -1), histories(), newOrder(New.Speed.EXPRESS));
        check(histories(), newOrder(New.Speed.EXPRESS), first.get(), oldOrder(Old.Speed.FAST, -1));
    }

    private static Replica writing(Codec.Builder codec, Record order) {
        Replica writer = Replica.builder("writer").codec(codec.build()).open();
        writer.document("order").write(order);
        return writer;
    }

    private static void send(Replica from, Replica to) {
        from.deltasSince(to.version()).forEach(to::receive);
    }

    @Test
    void aRegisteredCase_isItselfInPaths() {
        New.Order order = newOrder(New.Speed.SLOW);
        var handle = writing(histories(), order).document("order");
        assertEquals(
                Optional.of(order.delivery()),
                handle.read((Document document) -> document.at("delivery").value()));
        handle.update(document -> document.at("offered").remove(order.delivery()));
        assertEquals(Set.of(new New.Pickup()), handle.read(New.Order.class).offered());
    }

    @Test
    void onlyTheClassesInsideACaseMayBeRegistered() {
        Codec.Builder inner = Codec.builder().register(Old.Speed.class, 101).register(Old.Site.class, 102);
        Old.Order order = oldOrder(Old.Speed.FAST, 2);
        Replica older = Replica.builder("older").open();
        send(writing(inner, order), older);
        assertEquals(order, older.document("order").read(Old.Order.class));
    }

    @Test
    void theFirstVersion_removesACaseOfTheSecond() {
        Replica newer = writing(histories(), newOrder(New.Speed.SLOW));
        Replica older = Replica.builder("older").open();
        send(newer, older);
        older.document("order").updateOrCreate(Old.Order.class, order -> new Old.Order(order.delivery(), Set.of()));
        send(older, newer);
        assertEquals(
                new New.Order(newOrder(New.Speed.SLOW).delivery(), Set.of()),
                newer.document("order").read(New.Order.class));
    }

    @Test
    void aCaseWithoutDescription_appearsWhenThatArrives() {
        Replica newer = writing(histories(), newOrder(New.Speed.SLOW));
        Replica older = Replica.builder("older").open();
        var handle = older.document("order");
        newer.parts().uncheckedDeltasSince(older.version()).forEach(older::receive);
        assertThrows(IncompatibleTypeException.class, () -> handle.read(Old.Order.class));
        assertEquals(Set.of(new Old.Pickup()), handle.read(Offers.class).offered());
        older.receive(newer.parts().capabilities());
        assertEquals(oldOrder(Old.Speed.SLOW, -1), handle.read(Old.Order.class));
    }

    @Test
    void aDefaultThatOnlyTheWriterKnows_isNotReplacedByZero() {
        Codec.Builder adding = Codec.builder()
                .register(
                        Old.Parcel.class,
                        100,
                        ClassHistory.start("receiver", "speed", "site").added("floor", 2))
                .register(Old.Speed.class, 101)
                .register(Old.Site.class, 102);
        Replica older = Replica.builder("older").open();
        send(writing(adding, oldOrder(Old.Speed.SLOW, 2)), older);
        assertThrows(
                IncompatibleTypeException.class, () -> older.document("order").read(Old.Order.class));
        assertEquals(
                Set.of(new Old.Pickup()),
                older.document("order").read(Offers.class).offered());
    }

    @Test
    void theFirstVersion_readsTheCaseAfterARestart() {
        InMemoryStorage storage = new InMemoryStorage();
        try (Replica older = Replica.builder("older").storage(storage).open()) {
            send(writing(histories(), newOrder(New.Speed.EXPRESS)), older);
        }
        assertFirstVersionReads(storage);
    }

    @Test
    void theFirstVersion_readsTheCaseAfterARollback() {
        InMemoryStorage storage = new InMemoryStorage();
        try (Replica newer = Replica.builder("older")
                .codec(histories().build())
                .storage(storage)
                .open()) {
            newer.document("order").write(newOrder(New.Speed.EXPRESS));
        }
        assertFirstVersionReads(storage);
    }

    private static void assertFirstVersionReads(InMemoryStorage storage) {
        try (Replica older = Replica.builder("older").storage(storage).open()) {
            assertEquals(oldOrder(Old.Speed.FAST, -1), older.document("order").read(Old.Order.class));
        }
    }
}
