// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.released.RecordsProgram.Book;
import org.crdt4j.released.RecordsProgram.Cash;
import org.crdt4j.released.RecordsProgram.Customer;
import org.crdt4j.released.RecordsProgram.Invoice;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Opens the export that {@link RecordsProgram} wrote with the jars of a release; never change it. */
@ParameterizedClass
@EnumSource(value = ReleasedVersion.class, from = "V0_5_0")
final class StoredRecordsTest {
    @Parameter
    ReleasedVersion release;

    private final Replica replica = Replica.builder("today").open();

    @BeforeEach
    void importTheExport(@TempDir Path directory) throws IOException {
        Path file = Recordings.copy(release + "-records.bin", directory);
        assertEquals(List.of(), replica.importFrom(file));
    }

    @AfterEach
    void close() {
        replica.close();
    }

    @Test
    void editedRecords_areWhole() {
        assertEquals(
                RecordsProgram.book("Vigo", 1), replica.document("book/edited").read(Book.class));
        assertEquals(
                new Customer("Ann", "Vigo"), replica.document("customer/edited").read(Customer.class));
    }

    @Test
    void recordsThatWereRemovedBesideAnEdit_areAbsent() {
        assertEquals(RecordsProgram.EMPTY_BOOK, replica.document("book/removed").read(Book.class));
        assertEquals(Optional.empty(), replica.document("customer/removed").find(Customer.class));
    }

    @Test
    void recordsThatWereRemovedBesideAnEdit_canBeWrittenAgain() {
        replica.document("book/removed").write(RecordsProgram.book("Bray", 0));
        replica.document("customer/removed").write(new Customer("Bob", null));

        assertEquals(
                RecordsProgram.book("Bray", 0), replica.document("book/removed").read(Book.class));
        assertEquals(
                new Customer("Bob", null), replica.document("customer/removed").read(Customer.class));
    }

    @Test
    void casesOfASealedType_areRead_andFoundAsElements() {
        assertEquals(RecordsProgram.INVOICE, replica.document("invoice").read(Invoice.class));

        Invoice changed = new Invoice(RecordsProgram.CARD, Set.of(new Cash()), Map.of("first", new Cash()));
        replica.document("invoice").write(changed);

        assertEquals(changed, replica.document("invoice").read(Invoice.class));
    }
}
