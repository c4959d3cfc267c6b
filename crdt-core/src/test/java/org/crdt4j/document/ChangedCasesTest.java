// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.EnumHistory;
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
        writer.checkedDeltasSince(reader.version()).forEach(reader::receive);
        assertEquals(written, writer.document("document").read(written.getClass()));
        assertEquals(expected, reader.document("document").read(expected.getClass()));
        assertEquals(Optional.of(expected), reader.register("value").value());
    }

    @Test
    void bothVersionsReadEachOther() {
        check(Codec.builder(), oldOrder(Old.Speed.FAST, 2), histories(), newOrder(New.Speed.EXPRESS));
        check(Codec.builder(), oldOrder(Old.Speed.NIGHT, 2), histories(), newOrder(New.Speed.SLOW));
        check(histories(), newOrder(New.Speed.EXPRESS), Codec.builder(), oldOrder(Old.Speed.FAST, -1));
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

    @Test
    void aTypeWhoseCasesAreAllRegistered_keepsItsRegisteredForm() {
        Replica replica = Replica.builder("phone")
                .codec(histories().register(New.Pickup.class, 103).build())
                .open();
        New.Order order = newOrder(New.Speed.SLOW);
        replica.document("order").write(order);
        assertEquals(
                Optional.of(order.delivery()),
                replica.document("order")
                        .read((Document document) -> document.at("delivery").value()));
    }

    /* Release 0.5.0 reads a case by the present names, as a codec without the history does. */
    @Test
    void aReaderThatIgnoresTheHistory_findsARenamedComponent() {
        Supplier<Codec.Builder> renaming = () -> Codec.builder()
                .register(New.Site.class, 102, ClassHistory.start("town").renamed("town", "city"));
        New.Order order = newOrder(New.Speed.SLOW);
        check(renaming.get(), order, Codec.builder(), order);
        check(Codec.builder(), order, renaming.get(), order);
    }
}
