// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.replica.Replica;

/**
 * Writes each export {@code VERSION-records.bin}, for the {@link Recorder}. It has the marks of edited and removed records, and cases of a
 * sealed type. The classes describe recorded data, so never change them.
 */
final class RecordsProgram {
    @MergeAs(Kind.DOCUMENT)
    record Address(String street, String city) {}

    record Contact(String id, String name, int calls) {}

    record Book(
            String owner,
            Optional<Address> home,
            @MergeByKey Map<String, Address> offices,
            @MergeById("id") List<Contact> contacts) {}

    record Customer(String name, String city) {
        Customer {
            Objects.requireNonNull(name, "name");
        }
    }

    enum Issuer {
        BANK,
        SHOP
    }

    sealed interface Payment {}

    record Cash() implements Payment {}

    record Card(String holder, Issuer issuer, Address billing) implements Payment {}

    record Split(List<Payment> parts) implements Payment {}

    record Invoice(
            @MergeAs(Kind.REGISTER) Payment paid,
            Set<Payment> accepted,
            @MergeByKey(valuesAs = Kind.REGISTER) Map<String, Payment> refunds) {}

    static final Book EMPTY_BOOK = new Book("Ann", Optional.empty(), Map.of(), List.of());
    static final Card CARD = new Card("Ann", Issuer.SHOP, new Address("Quay", "Cork"));
    static final Invoice INVOICE =
            new Invoice(new Split(List.of(CARD, new Cash())), Set.of(CARD, new Cash()), Map.of("first", CARD));

    private RecordsProgram() {}

    static Book book(String city, int calls) {
        return new Book(
                "Ann",
                Optional.of(new Address("Quay", city)),
                Map.of("main", new Address("Mall", city)),
                List.of(new Contact("b", "Bob", calls)));
    }

    public static void main(String[] arguments) {
        try (Replica editor = open("editor");
                Replica remover = open("remover")) {
            List<String> names = List.of("edited", "removed");
            for (String name : names) {
                editor.document("book/" + name).write(book("Cork", 0));
                editor.document("customer/" + name).write(new Customer("Ann", "Cork"));
            }
            editor.document("invoice").write(INVOICE);
            editor.deltasSince(remover.version()).forEach(remover::receive);

            for (String name : names) {
                editor.document("book/" + name).write(book("Vigo", 1));
                editor.document("customer/" + name).write(new Customer("Ann", "Vigo"));
            }
            remover.document("book/removed").write(EMPTY_BOOK);
            remover.document("customer/removed").delete();
            remover.deltasSince(editor.version()).forEach(editor::receive);
            editor.exportTo(Path.of(arguments[0]));
        }
    }

    private static Replica open(String name) {
        return Replica.builder(name)
                .time(() -> Instant.parse("2020-01-01T00:00:00Z"))
                .ticker(() -> 0)
                .open();
    }
}
