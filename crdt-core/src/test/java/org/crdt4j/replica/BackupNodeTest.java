// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.ClassLayouts;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.exchange.ExchangeFile;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.SyncRules;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a replica that lacks a class of the application exports and passes on. */
final class BackupNodeTest {

    record Book(String title) {}

    private static final Codec WITH_BOOKS =
            Codec.builder().register(Book.class, 100).build();
    private static final Book EMMA = new Book("Emma");
    private static final Book ULYSSES = new Book("Ulysses");

    @TempDir
    Path folder;

    private final Random random = new Random(1);
    private long millis = 1_800_000_000_000L;
    private final Replica eu = builder("eu").codec(WITH_BOOKS).open();
    private final Replica us = builder("us").codec(WITH_BOOKS).open();
    private final Replica fresh = builder("fresh").codec(WITH_BOOKS).open();
    private final Storage disk = new InMemoryStorage();
    private Replica backup = builder("backup").storage(disk).open();

    private ReplicaBuilder builder(String name) {
        return SmallMessages.of(Replica.builder(name))
                .random(random)
                .time(() -> Instant.ofEpochMilli(millis))
                .ticker(() -> millis * 1_000_000);
    }

    private Path file() {
        return folder.resolve("night.crdt");
    }

    private void dropEmptyObjects(Replica replica) {
        replica.digest();
        millis += Duration.ofHours(2).toMillis();
        replica.digest();
    }

    private static void copy(Replica from, Replica to, Predicate<Message> arrives) {
        List<byte[]> messages = new ArrayList<>();
        from.messagesSince(to.version()).forEachRemaining(messages::add);
        messages.stream().filter(each -> arrives.test(message(each))).forEach(to::receive);
    }

    private static void copy(Replica from, Replica to) {
        copy(from, to, message -> true);
    }

    private static Message message(byte[] bytes) {
        Message message = Talk.decode(bytes);
        return message instanceof Message.Capabilities outer ? Talk.decode(outer.enclosed()) : message;
    }

    private void keepARemovalOfADroppedElement() {
        eu.set("shelf").add(EMMA);
        eu.counter("visits").increment();
        copy(eu, us);
        eu.set("shelf").delete();
        dropEmptyObjects(eu);
        copy(eu, backup);
        Talk.pushes(us, at -> {
                    at.set("shelf").remove(EMMA);
                    at.set("shelf").add(ULYSSES);
                })
                .forEach(backup::receive);
    }

    @Test
    void export_failsWhileAnEventDependsOnADroppedOne_andIsWholeAfterAnExchange() {
        keepARemovalOfADroppedElement();

        var refusal = assertThrows(IllegalStateException.class, () -> backup.exportTo(file()));
        assertTrue(refusal.getMessage().startsWith("'shelf' cannot be exported"), refusal::getMessage);
        assertFalse(Files.exists(file()));
        assertEquals(List.of(), fresh.importFrom(folder.resolve("night.crdt.incomplete")));
        assertEquals(1, fresh.counter("visits").value());

        Talk.among(us, backup);
        backup.exportTo(file());
        assertEquals(List.of(), fresh.importFrom(file()));
        assertEquals(Set.of(ULYSSES), fresh.set("shelf").snapshot());
        assertEquals(us.version(), fresh.version());
    }

    @Test
    void import_mergesTheRestAndThrows_ifTheFileLacksWhatItClaims() {
        keepARemovalOfADroppedElement();
        ExchangeFile.write(file(), ClassLayouts.NONE, backup.deltasSince(VersionVector.empty())::forEach);

        var refusal = assertThrows(IllegalStateException.class, () -> fresh.importFrom(file()));

        assertTrue(refusal.getMessage().contains("is not complete"), refusal::getMessage);
        assertEquals(1, fresh.counter("visits").value());
    }

    @Test
    void removal_waitsForTheElement_alsoIfItsAuthorIsUnknown() {
        byte[] added = Talk.push(eu, at -> at.set("shelf").add(EMMA));
        us.receive(added);
        byte[] removed = Talk.push(us, at -> at.set("shelf").remove(EMMA));

        assertEquals(Reaction.Outcome.WAITING, backup.receive(removed).outcome());
        backup.receive(added);
        backup.exportTo(file());

        fresh.importFrom(file());
        assertEquals(us.version(), fresh.version());
        assertEquals(Set.of(), fresh.set("shelf").snapshot());
    }

    @ParameterizedTest
    @ValueSource(strings = {"basket", "wishes"})
    void transaction_isRestored_afterTheRetentionOfAnObjectThatItHasDeleted(String readable) {
        Talk.pushes(eu, at -> {
                    at.set(readable).add("Emma");
                    at.update(tx -> {
                        tx.set(readable).delete();
                        tx.set("shelf").add(EMMA);
                    });
                })
                .forEach(backup::receive);
        dropEmptyObjects(backup);

        backup.exportTo(file());

        assertEquals(List.of(), fresh.importFrom(file()));
        assertEquals(Set.of("shelf"), fresh.names());
        assertEquals(Set.of(EMMA), fresh.set("shelf").snapshot());
        assertEquals(eu.version(), fresh.version());
    }

    @ParameterizedTest(name = "message {0} is lost")
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void deletedElement_staysDeleted_whicheverMessageIsLost(int lost) {
        eu.set("shelf").add(EMMA);
        copy(eu, us);
        us.counter("visits").increment();
        copy(us, backup);
        eu.set("shelf").delete();
        dropEmptyObjects(eu);
        copy(eu, backup);
        int[] sent = {0};

        copy(backup, fresh, message -> sent[0]++ != lost);
        Talk.among(eu, us, fresh, backup);

        for (Replica replica : List.of(eu, us, fresh)) {
            assertEquals(Set.of(), replica.set("shelf").snapshot(), replica.name());
            assertEquals(0, replica.stats().divergences());
        }
    }

    @ParameterizedTest(name = "message {0} is lost")
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
    void partlyRemovedObject_reachesAPeer_alsoWithoutTheReplicaThatRemovedIt(int lost) {
        eu.set("shelf").add(EMMA);
        copy(eu, us);
        us.set("shelf").add(ULYSSES);
        copy(us, backup);
        eu.set("shelf").delete();
        dropEmptyObjects(eu);
        copy(eu, backup);
        int[] sent = {0};

        copy(backup, fresh, message -> sent[0]++ != lost);
        if (!fresh.version().covers(eu.version())) {
            copy(backup, fresh);
        }

        assertEquals(backup.version(), fresh.version());
        assertEquals(Set.of(ULYSSES), fresh.set("shelf").snapshot());
    }

    /* With the type, it could read an object of which only an absence is left. */
    private void reopenBackupWithoutSets() {
        SyncRules lacksSets = new SyncRules() {
            @Override
            public boolean hasType(String name) {
                return !name.equals("add-wins-set");
            }
        };
        backup.close();
        backup = builder("backup").storage(disk).rules(lacksSets).open();
    }

    @ParameterizedTest(name = "after a restart: {0}")
    @ValueSource(booleans = {false, true})
    void deletion_isPassedOn_ifOnlyAnIncompleteScanHasShownItsEffect(boolean restarts) {
        reopenBackupWithoutSets();
        eu.set("shelf").add(EMMA);
        List.of(us, fresh, backup).forEach(peer -> copy(eu, peer));
        byte[] deletion = Talk.push(eu, at -> at.set("shelf").delete());
        dropEmptyObjects(eu);
        var range = new Message.Range(new Message.AnswerId(eu.id(), 1), "shelf", "t", eu.version());
        backup.receive(Talk.encode(new Message.RangeRows(range, eu.version(), eu.version(), List.of())));
        backup.receive(deletion);
        if (restarts) {
            backup.checkpoint();
            reopenBackupWithoutSets();
        }

        copy(backup, us);
        copy(us, fresh);

        assertEquals(eu.version(), fresh.version());
        assertEquals(Set.of(), fresh.set("shelf").snapshot());
    }

    @Test
    void droppedObject_removesNoOtherTypeOfItsName_whoseRowWasLost() {
        eu.set("shelf").add(EMMA);
        us.counter("shelf").increment(3);
        copy(eu, us);
        copy(
                us,
                backup,
                message -> message instanceof Message.Rows rows
                        && rows.rows().stream().allMatch(row -> row.type().equals("add-wins-set")));
        assertEquals(1, backup.unreadable().size());
        eu.set("shelf").delete();
        dropEmptyObjects(eu);
        copy(eu, backup);

        copy(backup, us);

        assertEquals(3, us.counter("shelf").value());
    }
}
