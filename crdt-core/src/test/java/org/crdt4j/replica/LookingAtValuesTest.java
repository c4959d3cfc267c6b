// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Document;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.internal.Contents;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A program that only looks at a value writes nothing for it, even if that fills a field. */
final class LookingAtValuesTest {

    /** An immutable class whose cache the codec leaves out. */
    static final class Code {
        final String text;
        int hash;

        Code(String text) {
            this.text = text;
        }

        int digest() {
            hash = text.hashCode();
            return hash;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    static final class Customer {
        static int created;

        String name = "";
        List<String> phone;
        Customer partner;
        int length = -1;
        boolean isHashed;
        int hash;
        int tickets = 3;

        Customer() {
            created++;
        }

        static Customer named(String name) {
            Customer customer = new Customer();
            customer.name = name;
            return customer;
        }

        List<String> getPhones() {
            if (phone == null) {
                phone = new ArrayList<>();
            }
            return Collections.unmodifiableList(phone);
        }

        Customer partner() {
            if (partner == null) {
                partner = named("none");
            }
            return partner;
        }

        int getLength() {
            if (length < 0) {
                length = name.length();
            }
            return length;
        }

        int getAndClearTickets() {
            int had = tickets;
            tickets = 0;
            return had;
        }

        boolean close() {
            tickets = -1;
            return true;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Customer customer
                    && customer.name.equals(name)
                    && Objects.equals(customer.phone, phone);
        }

        @Override
        public int hashCode() {
            if (!isHashed) {
                hash = name.hashCode();
                isHashed = true;
            }
            return hash;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static final class Ranking {
        String name = "";
        ArrayList<String> entries = new ArrayList<>(List.of("b", "a"));

        List<String> getEntries() {
            Collections.sort(entries);
            return entries;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** Its caches are transient or not, and only a custom codec can create it. */
    static final class Label {
        final int number;
        String text;
        transient int width;

        Label(int number) {
            this.number = number;
        }

        int getWidth() {
            width = Integer.toString(number).length();
            return width;
        }

        @Override
        public String toString() {
            if (text == null) {
                text = "L" + number;
            }
            return text;
        }
    }

    /** Its getter overwrites a field that holds content. */
    static final class Inbox {
        int unread;

        boolean isSeen() {
            unread = 0;
            return true;
        }
    }

    record Wrapped(Customer customer) {
        @Override
        public String toString() {
            return customer.name;
        }
    }

    record Card(String title, Object value) {}

    record Row(@MergeAs(Kind.LIST) List<Object> values) {}

    record Order(@MergeAs(Kind.MOVABLE_LIST) List<Object> values) {}

    record Index(@MergeByKey(valuesAs = Kind.REGISTER) Map<String, Object> values) {}

    record Group(Set<Customer> members) {}

    record Look(String name, Function<String, Object> create, Consumer<Object> look) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static final Codec CODEC = Codec.builder()
            .register(Code.class, 100, Code::toString, Code::new)
            .register(Customer.class, 101)
            .register(Ranking.class, 102)
            .register(Wrapped.class, 103)
            .register(Label.class, 104, label -> label.number, (Integer number) -> new Label(number))
            .register(Inbox.class, 105)
            .build();

    private static Look atCustomer(String name, Function<Customer, Object> look) {
        return new Look(name, Customer::named, it -> Objects.requireNonNull(look.apply((Customer) it)));
    }

    private static Ranking ranking(String name) {
        Ranking ranking = new Ranking();
        ranking.name = name;
        return ranking;
    }

    static Stream<Look> looks() {
        return Stream.of(
                new Look("cache that the codec leaves out", Code::new, it -> ((Code) it).digest()),
                atCustomer("lazy list", Customer::getPhones),
                atCustomer("hash with a flag", Customer::hashCode),
                atCustomer("cache that begins at -1", Customer::getLength),
                atCustomer("lazy list in a lazy bean", it -> it.partner().getPhones()),
                new Look("sorting getter", LookingAtValuesTest::ranking, it -> ((Ranking) it).getEntries()),
                new Look(
                        "bean in a record",
                        name -> new Wrapped(Customer.named(name)),
                        it -> ((Wrapped) it).customer.getPhones()));
    }

    private final Replica here = Replica.builder("here").codec(CODEC).open();
    private final Replica peer = Replica.builder("peer").codec(CODEC).open();
    private final ReplicatedDocument document = here.document("it");

    @ParameterizedTest
    @MethodSource("looks")
    void form_keepsTheValueThatWasSavedMeanwhile(Look of) {
        document.write(new Card("", of.create.apply("old")));
        Talk.among(here, peer);
        for (Replica replica : List.of(peer, here)) {
            ReplicatedDocument card = replica.document("it");
            Card form = card.read(Card.class);
            of.look.accept(form.value);
            card.updateOrCreate(Card.class, it -> new Card(it.title, of.create.apply("new")));
            card.write(form, new Card("titled", form.value));

            assertEquals("Card[title=titled, value=new]", card.read(Card.class).toString());
        }
    }

    @ParameterizedTest
    @MethodSource("looks")
    void updateAndWrite_writeNothing(Look of) {
        document.write(new Card("", of.create.apply("old")));
        var version = here.version();
        for (int round = 0; round < 2; round++) {
            document.updateOrCreate(Card.class, it -> {
                of.look.accept(it.value);
                return it;
            });
            document.write(document.read(Card.class));
        }

        assertEquals(version, here.version());
    }

    @ParameterizedTest
    @MethodSource("looks")
    void list_keepsARemoval_andLosesTheItemThatAFormRemoves(Look of) {
        document.write(new Row(Stream.of("a", "b", "c").map(of.create).toList()));
        Row form = document.read(Row.class);
        form.values.forEach(of.look);
        document.updateOrCreate(Row.class, it -> new Row(it.values.subList(1, 3)));
        document.write(form, new Row(List.of(form.values.get(0), form.values.get(1), of.create.apply("d"))));
        Talk.among(here, peer);

        assertEquals("[b, d]", peer.document("it").read(Row.class).values.toString());
    }

    @ParameterizedTest
    @MethodSource("looks")
    void mapOfAPlainDocument_losesTheEntryThatAFormRemovesAfterALoad(Look of) {
        Document plain = CODEC.create(Document.type());
        plain.write(new Index(Map.of("a", of.create.apply("a"), "b", of.create.apply("b"))));
        Index form = plain.read(Index.class);
        form.values.values().forEach(of.look);
        Document loaded = CODEC.load(Document.type(), CODEC.save(plain));
        loaded.write(form, new Index(Map.of("b", form.values.get("b"))));

        assertEquals(Set.of("b"), loaded.read(Index.class).values.keySet());
    }

    private static Object rebuilt(Look of, String name, boolean isLookedAt) {
        Object value = of.create.apply(name);
        if (isLookedAt) {
            of.look.accept(value);
        }
        return value;
    }

    private static Row row(Look of, boolean isLookedAt, String... names) {
        return new Row(
                Stream.of(names).map(name -> rebuilt(of, name, isLookedAt)).toList());
    }

    @ParameterizedTest
    @MethodSource("looks")
    void rebuiltValue_keepsTheValueThatWasSavedMeanwhile(Look of) {
        for (boolean isBefore : List.of(true, false)) {
            document.write(new Card("", of.create.apply("old")));
            Card form = document.read(Card.class);
            if (isBefore) {
                of.look.accept(form.value);
            }
            document.updateOrCreate(Card.class, it -> new Card(it.title, of.create.apply("new")));
            document.write(form, new Card("titled", rebuilt(of, "old", !isBefore)));

            assertEquals(
                    "Card[title=titled, value=new]", document.read(Card.class).toString());
        }
    }

    @ParameterizedTest
    @MethodSource("looks")
    void rebuiltItems_areFoundBetweenOtherEdits(Look of) {
        for (int looks = 0; looks < 4; looks++) {
            ReplicatedDocument list = here.document("list" + looks);
            list.write(row(of, false, "x", "b", "c", "y"));
            list.write(row(of, looks % 2 == 1, "a", "b", "c", "d", "e"), row(of, looks > 1, "a", "b", "d", "e"));

            assertEquals("[x, b, y]", list.read(Row.class).values.toString(), "looks " + looks);
        }
    }

    @Test
    void replacedItem_isFound_afterTheListHasComparedItsWords() {
        document.write(new Order(List.of(new Label(1), new Label(2), new Label(3))));
        Order form = document.read(Order.class);
        document.updateOrCreate(
                Order.class, it -> new Order(List.of(it.values.get(0), it.values.get(1), new Label(4))));
        document.write(form, new Order(List.of(form.values.get(0), new Label(5), form.values.get(2))));

        assertEquals("[L1, L5, L4]", document.read(Order.class).values.toString());
    }

    @Test
    void rebuiltSet_keepsARemoval() {
        document.write(new Group(Set.of(Customer.named("ann"), Customer.named("bob"))));
        Group form = document.read(Group.class);
        document.write(new Group(Set.of(Customer.named("bob"))));
        Customer ann = Customer.named("ann");
        assertEquals(List.of(), ann.getPhones());
        document.write(form, new Group(Set.of(ann, Customer.named("cy"))));

        assertEquals("[cy]", document.read(Group.class).members.toString());
    }

    @Test
    void comparisonWithoutACodec_ignoresFilledCaches() {
        Label lookedAt = new Label(10);
        assertEquals("L10 2", lookedAt + " " + lookedAt.getWidth());

        assertTrue(Contents.areSame(new Label(10), lookedAt));
        assertTrue(Contents.areSame(Set.of(lookedAt, 1), Set.of(1, new Label(10))));
        assertFalse(Contents.areSame(lookedAt, new Label(11)));
    }

    @Test
    void editOfAFieldThatAGetterOverwrites_isStored() {
        for (int unread : List.of(5, 3)) {
            Inbox inbox = new Inbox();
            inbox.unread = unread;
            document.write(new Card("", inbox));

            assertEquals(unread, ((Inbox) document.read(Card.class).value).unread);
        }
    }

    @Test
    void set_losesAnElementWhoseEqualsNoticesTheLook() {
        document.write(new Group(Set.of(Customer.named("ann"), Customer.named("bob"))));
        document.updateOrCreate(Group.class, it -> {
            Set<Customer> rest = new HashSet<>(it.members);
            rest.removeIf(each -> each.getPhones().isEmpty() && each.name.equals("ann"));
            return new Group(rest);
        });
        Talk.among(here, peer);

        assertEquals("[bob]", peer.document("it").read(Group.class).members.toString());
    }

    @Test
    void methodThatIsNoGetter_andAnEditAfterALook_areStored() {
        List<Consumer<Customer>> edits = List.of(
                Customer::getAndClearTickets,
                Customer::close,
                it -> it.phone.add("1"),
                it -> it.partner().tickets++,
                it -> it.length = 40);
        for (Consumer<Customer> edit : edits) {
            document.write(new Card("", Customer.named("ann")));
            Card form = document.read(Card.class);
            assertEquals(List.of(), ((Customer) form.value).getPhones());
            document.write(form, form);
            var version = here.version();
            edit.accept((Customer) form.value);
            document.write(form, form);

            assertNotEquals(version, here.version(), "edit " + edits.indexOf(edit));
        }
    }

    @Test
    void copy_runsNoConstructor() {
        Card card = new Card("", Customer.named("ann"));
        int created = Customer.created;
        Document plain = new Document();
        plain.write(card);

        assertEquals(card, plain.read(Card.class));
        assertEquals(created, Customer.created);
    }
}
