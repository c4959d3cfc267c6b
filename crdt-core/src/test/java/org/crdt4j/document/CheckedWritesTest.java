// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.net.URI;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.crdt4j.codec.Codec;
import org.crdt4j.hooks.DeclaredChanges;
import org.crdt4j.internal.GenericType;
import org.crdt4j.internal.UnsignedBits;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.replica.ReplicatedRecord;
import org.crdt4j.replica.ReplicatedTable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** JSON and paths store only what the class of their record can read. */
final class CheckedWritesTest {

    enum State {
        OPEN,
        DONE
    }

    @MergeAs(Kind.REGISTER)
    record Price(BigDecimal amount, Currency currency) {
        Price {
            if (amount.signum() < 0) {
                throw new IllegalArgumentException("a price is not negative");
            }
        }
    }

    @MergeAs(Kind.DOCUMENT)
    record Address(String street, @Nullable String city) {
        Address {
            Objects.requireNonNull(street, "street");
        }
    }

    record Step(
            UUID id,
            int minutes,
            Set<State> states,
            @MergeAs(Kind.COUNTER) int votes) {
        Step {
            if (minutes < 0) {
                throw new IllegalArgumentException("minutes are not negative");
            }
        }
    }

    record Task(
            String title,
            int start,
            int end,
            Optional<State> state,
            @Nullable LocalDate due,
            @Nullable Double hours,
            @Nullable BigDecimal budget,
            Optional<Price> price,
            Optional<Address> address,
            Set<UUID> watchers,
            @MergeAs(Kind.COUNTER) int votes,
            @MergeAs(Kind.TEXT) String notes,
            @MergeAs(Kind.LIST) List<State> history,
            @MergeAs(Kind.REGISTER) Map<Integer, Double> rates,
            @MergeByKey(MapKind.COUNTERS) Map<State, Integer> counts,
            @MergeById("id") List<Step> steps) {
        Task {
            Objects.requireNonNull(title, "title");
            if (start > end) {
                throw new IllegalArgumentException("it ends before it starts");
            }
        }
    }

    private static final UUID ONE = new UUID(0, 10);
    private static final UUID TWO = new UUID(0, 11);
    private static final Codec CODEC =
            Codec.builder().register(Price.class, 100).build();
    private static final Task FIRST = new Task(
            "Roof",
            1,
            2,
            Optional.empty(),
            null,
            null,
            null,
            Optional.empty(),
            Optional.empty(),
            Set.of(),
            0,
            "",
            List.of(),
            Map.of(),
            Map.of(),
            List.of(new Step(ONE, 5, Set.of(), 0)));

    private static final Map<String, Object> FULL = Map.ofEntries(
            Map.entry("title", "Wall"),
            Map.entry("start", 3.0),
            Map.entry("end", 4L),
            Map.entry("state", "DONE"),
            Map.entry("due", "2026-04-01"),
            Map.entry("hours", 53),
            Map.entry("budget", 1.0E7),
            Map.entry("price", Map.of("amount", 19.9, "currency", "EUR")),
            Map.entry("address", Map.of("street", "Elm")),
            Map.entry("watchers", List.of(ONE.toString())),
            Map.entry("votes", 2.0),
            Map.entry("notes", "soon"),
            Map.entry("history", List.of("OPEN")),
            Map.entry("rates", Map.of("1", 2)),
            Map.entry("counts", Map.of("OPEN", 3)),
            Map.entry(
                    "steps",
                    List.of(Map.of("id", TWO.toString(), "minutes", 1, "states", List.of("DONE"), "votes", 1))));

    private static final Task OF_FULL = new Task(
            "Wall",
            3,
            4,
            Optional.of(State.DONE),
            LocalDate.of(2026, 4, 1),
            53.0,
            new BigDecimal("10000000"),
            Optional.of(new Price(new BigDecimal("19.9"), Currency.getInstance("EUR"))),
            Optional.of(new Address("Elm", null)),
            Set.of(ONE),
            2,
            "soon",
            List.of(State.OPEN),
            Map.of(1, 2.0),
            Map.of(State.OPEN, 3),
            List.of(new Step(TWO, 1, Set.of(State.DONE), 1)));

    private final Replica server = Replica.builder("server").codec(CODEC).open();
    private final Replica peer = Replica.builder("peer").codec(CODEC).open();
    private final ReplicatedTable<Integer, Task> tasks = server.table("task", Integer.class, Task.class);
    private final List<Task> heard = new ArrayList<>();

    CheckedWritesTest() {
        tasks.at(1).create(FIRST);
        tasks.onChange((_, change) -> change.after().ifPresent(heard::add));
    }

    private static void send(Replica from, Replica to) {
        from.deltasSince(to.version()).forEach(to::receive);
    }

    private Task atPeer(int id) {
        send(server, peer);
        return tasks.within(peer).at(id).find().orElseThrow();
    }

    private static void patch(ReplicatedDocument document, String key, @Nullable Object value) {
        Map<String, Object> before = document.toMap();
        Map<String, @Nullable Object> after = new HashMap<>(before);
        after.put(key, value);
        document.write(before, after);
    }

    /* Tries both handles, and a transaction that goes on after the refusal. */
    private void assertRefused(String words, Consumer<ReplicatedDocument> write) {
        Map<String, Object> before = server.document("task/1").toMap();
        Consumer<ReplicatedDocument> attempt = document -> {
            String message = assertThrows(IllegalArgumentException.class, () -> write.accept(document), words)
                    .getMessage();
            assertTrue(message.contains(words), message);
        };
        attempt.accept(tasks.at(1).document());
        attempt.accept(server.document("task/1"));
        server.update(tx -> attempt.accept(tx.document("task/1")));
        assertEquals(before, server.document("task/1").toMap());
        assertEquals(FIRST, tasks.at(1).find().orElseThrow());
        assertEquals(FIRST, atPeer(1));
        assertEquals(List.of(), heard);
    }

    private void assertRefused(String words, String key, @Nullable Object json) {
        assertRefused(words, document -> patch(document, key, json));
    }

    @Test
    void json_getsTheKindsAndClassesOfTheComponents_alsoInANewRecord() {
        server.document("task/1").write(FULL);
        tasks.at(2).document().write(FULL);

        assertEquals(List.of(OF_FULL, OF_FULL), heard);
        assertEquals(OF_FULL, atPeer(1));
        assertEquals(OF_FULL, atPeer(2));
        for (Replica replica : List.of(server, peer)) {
            patch(tasks.within(replica).at(2).document(), "votes", 3);
        }
        send(peer, server);
        assertEquals(4, atPeer(2).votes());
    }

    @Test
    void jsonOfAnotherType_isRefusedWithItsField() {
        assertRefused(
                "the field start of the document 'task/1' takes a value of the type int, and not the text '2'",
                "start",
                "2");
        assertRefused("start", "start", 0.5);
        assertRefused("end", "end", 3_000_000_000L);
        assertRefused("end", "end", new BigDecimal("1e999999999"));
        assertRefused("hours", "hours", new BigDecimal("1e400"));
        assertRefused("title", "title", 5);
        assertRefused("[OPEN, DONE], and not the text 'DOEN'", "state", "DOEN");
        assertRefused("history", "history", List.of("DOEN"));
        assertRefused("counts", "counts", Map.of("DOEN", 1));
        assertRefused("due", "due", "next week");
        assertRefused("watchers", "watchers", List.of("1-1-1-1-1"));
        assertRefused("watchers of the document 'task/1' is a SET", "watchers", ONE.toString());
        assertRefused("rates", "rates", Map.of("1", "high"));
        assertRefused("address", "address", "Elm");
        assertRefused("amuont", "price", Map.of("amuont", 1, "currency", "EUR"));
        assertRefused("steps", "steps", List.of(Map.of("minutes", 1)));
        assertRefused("steps", "steps", List.of(Map.of("id", 7)));
        assertRefused("steps", "steps", Map.of());
    }

    @Test
    void jsonThatAConstructorRefuses_isRefused_alsoIfAReadWouldOnlyLeaveOutThatPart() {
        assertRefused("it ends before it starts", "start", 9);
        assertRefused("title", "title", null);
        assertRefused("Task.votes", "votes", 3_000_000_000L);
        assertRefused("a price is not negative", "price", Map.of("amount", -1, "currency", "EUR"));
        assertRefused("street", "address", Map.of("city", "Cork"));
        assertRefused("minutes are not negative", "steps", List.of(Map.of("id", ONE.toString(), "minutes", -1)));
        assertRefused("minutes are not negative", "steps", List.of(Map.of("id", TWO.toString(), "minutes", -1)));
        assertThrows(
                IllegalArgumentException.class, () -> server.document("task/2").write(Map.of("start", 0)));
        assertEquals(List.of(1), tasks.ids());
    }

    private void assertRefusedByPath(String words, Consumer<Document> mutators) {
        assertRefused(
                words,
                document -> document.update(it -> {
                    it.at("title").assign("Half");
                    mutators.accept(it);
                }));
    }

    @Test
    void path_convertsNothing_andARefusalTakesBackTheWholeUpdate() {
        assertRefusedByPath("hours", it -> it.at("hours").assign(2));
        assertRefusedByPath("due", it -> it.at("due").assign("2026-04-01"));
        assertRefusedByPath("DOEN", it -> it.at("state").assign("DOEN"));
        assertRefusedByPath("watchers", it -> it.at("watchers").add("ann"));
        assertRefusedByPath("history", it -> it.at("history").updateList(list -> list.add("DOEN")));
        assertRefusedByPath("DOEN", it -> it.at("counts", "DOEN").increment(1));
        assertRefusedByPath("counts/OPEN", it -> it.at("counts", "OPEN").increment(1L << 40));
        assertRefusedByPath("it ends before it starts", it -> it.at("start").assign(9));
        assertRefusedByPath("title", it -> it.at("title").remove());
        assertRefusedByPath(
                "minutes are not",
                it -> it.at("steps", ONE.toString(), "minutes").assign(-1));
    }

    @Test
    void path_mayPassAStateThatTheConstructorRefuses_andKeepsItsChangesIfTheApplicationThrows() {
        assertThrows(
                UnsupportedOperationException.class,
                () -> server.document("task/1").update(it -> {
                    it.at("start").assign(8);
                    it.at("end").assign(9);
                    it.at("history").updateList(list -> list.add("DONE"));
                    throw new UnsupportedOperationException();
                }));

        Task task = atPeer(1);
        assertEquals(List.of(8, 9, List.of(State.DONE)), List.of(task.start(), task.end(), task.history()));
        assertEquals(List.of(task), heard);
    }

    record Team(int id, Set<String> names) {
        Team {
            calls++;
            if (names.contains("")) {
                throw new IllegalArgumentException("a name is not empty");
            }
        }
    }

    private static int calls;

    @Test
    void changeOfACollectionByPath_runsTheConstructorOnlyThroughTheHandleOfTheRecord() {
        ReplicatedRecord<Team> team =
                server.table("team", Integer.class, Team.class).at(1);
        team.create(new Team(1, Set.of()));
        int before = calls;

        server.document("team/1").update(it -> it.at("names").add("ann"));

        assertEquals(before, calls);
        assertThrows(
                IllegalArgumentException.class,
                () -> team.document().update(it -> it.at("names").add("")));
        assertEquals(Set.of("ann"), team.find().orElseThrow().names());
    }

    @Test
    void unreadableRecord_isRepairedInSteps() {
        send(server, peer);
        peer.document("task/1").update(it -> {
            it.at("title").assign(7);
            it.at("start").assign(0.5);
        });
        send(peer, server);

        patch(server.document("task/1"), "title", "Roof");
        patch(server.document("task/1"), "start", 1);

        assertEquals(FIRST, atPeer(1));
    }

    private static Map<String, Object> step(UUID id, int minutes) {
        return Map.of("id", id.toString(), "minutes", minutes);
    }

    private void assignInFirstStepAtPeer(String name, Object value) {
        send(server, peer);
        peer.document("task/1")
                .update(it -> it.at("steps", ONE.toString(), name).assign(value));
        send(peer, server);
    }

    @Test
    void arrayOfItems_keepsTheComponentOfANewerVersion_unlessItHasANullForIt() {
        assignInFirstStepAtPeer("note", "urgent");
        ReplicatedDocument document = tasks.at(1).document();
        Function<Document, Optional<Object>> note =
                it -> it.at("steps", ONE.toString(), "note").value();

        patch(document, "steps", List.of(step(ONE, 7), step(TWO, 1)));
        assertEquals(Optional.of("urgent"), document.read(note));

        Map<String, @Nullable Object> withoutNote = new HashMap<>(step(ONE, 7));
        withoutNote.put("note", null);
        patch(document, "steps", List.of(withoutNote));
        assertEquals(Optional.empty(), document.read(note));
    }

    @Test
    void arrayWithANewItem_isRefusedIfItLacksOneThatTheRecordLeavesOut() {
        assignInFirstStepAtPeer("minutes", -1);
        ReplicatedDocument document = tasks.at(1).document();

        String message = assertThrows(
                        IllegalArgumentException.class, () -> patch(document, "steps", List.of(step(TWO, 1))))
                .getMessage();

        assertTrue(message.contains("would lose the item " + ONE), message);
        assertEquals(1, document.hiddenParts(Task.class).size());
        patch(document, "steps", List.of());
        assertEquals(Map.of(), document.hiddenParts(Task.class));
    }

    @Test
    void unsignedNumberOfKotlin_takesItsValue_andNotItsBits() {
        ValueForm form = ValueForm.of(new GenericType(int.class, List.of(UnsignedBits.class)), DeclaredChanges.NONE);

        assertEquals(-1, JsonValues.of(form, 4_294_967_295L));
        assertThrows(JsonValues.Unfit.class, () -> JsonValues.of(form, -1));
    }

    record Title(String title) {}

    record TextDue(String due) {}

    record DateDue(LocalDate due) {}

    @Test
    void classThatReadsOnlyAPart_excusesNothing_butAMigrationMayChangeAType() {
        var _ = server.table("task", Integer.class, Title.class);
        assertRefused("it ends before it starts", "start", 9);

        server.table("due", Integer.class, TextDue.class).at(1).create(new TextDue("2026-04-01"));
        var dates = server.table("due", Integer.class, DateDue.class);
        server.document("due/1").update(it -> it.at("due").assign(LocalDate.of(2026, 4, 1)));
        patch(server.document("due/1"), "due", "2026-05-01");

        assertEquals(Map.of(1, new DateDue(LocalDate.of(2026, 5, 1))), dates.snapshot());
    }

    record OldPoll(int id, int votes) {}

    record Poll(int id, @MergeAs(Kind.COUNTER) int votes) {
        Poll {
            if (votes < 1) {
                throw new IllegalArgumentException("its author votes for it");
            }
        }
    }

    @Test
    void migrationOfARegister_mayRemoveItBeforeItWritesTheRecord() {
        server.document("poll/1").write(new OldPoll(1, 3));
        var polls = server.table("poll", Integer.class, Poll.class);

        server.update(tx -> {
            tx.document("poll/1").update(it -> it.at("votes").removeOnly(Kind.REGISTER));
            tx.document("poll/1").write(new Poll(1, 3));
        });

        assertEquals(Map.of(1, new Poll(1, 3)), polls.snapshot());
    }

    @Test
    void documentsOutsideTheTable_takeAnyJson() {
        for (String name : List.of("task/defaults", "task/1/view", "tasks/1")) {
            server.document(name).write(Map.of("start", "auto"));
            assertEquals(Map.of("start", "auto"), server.document(name).toMap());
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // the test is about records with arrays
    record Rare(
            byte[] bytes,
            char letter,
            URI link,
            Locale locale,
            YearMonth month,
            Instant time,
            float share,
            @MergeAs(Kind.REGISTER) TreeSet<LocalDate> days,
            int[] numbers) {}

    @Test
    void plainFormOfARecord_isReadBackInAnother() {
        var all = server.table("rare", Integer.class, Rare.class);
        all.at(1)
                .create(new Rare(
                        new byte[] {1, 2},
                        'x',
                        URI.create("https://example.org"),
                        Locale.UK,
                        YearMonth.of(2026, 4),
                        Instant.EPOCH,
                        0.1f,
                        new TreeSet<>(Set.of(LocalDate.EPOCH)),
                        new int[] {3}));

        all.at(2).document().write(all.at(1).document().toMap());

        assertEquals(PlainValues.of(all.at(1).find()), PlainValues.of(all.at(2).find()));
    }

    @Test
    void tableForEachUser_isRememberedByItsClass_andStaysChecked() {
        int users = 4 * TableClasses.MAX_TABLES_OF_A_CLASS;
        TableClasses classes = new TableClasses();
        for (int user = 0; user < users; user++) {
            classes.add("", "due-" + user, TableIds.of(Integer.class), Policy.of(DateDue.class));
            var _ = server.table("due-" + user, Integer.class, DateDue.class);
        }
        var last = server.table("due-" + users, Integer.class, DateDue.class).at(1);
        last.create(new DateDue(LocalDate.EPOCH));

        assertEquals(
                TableClasses.MAX_TABLES_OF_A_CLASS,
                IntStream.range(0, users)
                        .filter(user -> !classes.classesOf("", "due-" + user + "/1", new Document())
                                .isEmpty())
                        .count());
        assertThrows(IllegalArgumentException.class, () -> patch(server.document(last.name()), "due", "soon"));
        patch(server.document(last.name()), "due", "2026-04-01");
        assertEquals(Optional.of(new DateDue(LocalDate.of(2026, 4, 1))), last.find());
    }

    record Shelves(int id, @MergeByKey Map<String, Set<String>> books) {}

    @Test
    void json_keepsTheKeyOfAValueThatItEmpties_afterAConcurrentRemoval() {
        try (Replica here = Replica.builder("here").open();
                Replica there = Replica.builder("there").open()) {
            var mine = here.table("shelves", Integer.class, Shelves.class).at(1);
            var theirs = there.table("shelves", Integer.class, Shelves.class).at(1);
            mine.create(new Shelves(1, Map.of("top", Set.of("Emma"))));
            here.deltasSince(there.version()).forEach(there::receive);
            theirs.update(_ -> new Shelves(1, Map.of()));
            mine.update(_ -> new Shelves(1, Map.of("top", Set.of("Emma", "Ulysses"))));
            there.deltasSince(here.version()).forEach(here::receive);

            mine.document().write(Map.of("id", 1, "books", Map.of("top", List.of())));

            assertEquals(Optional.of(new Shelves(1, Map.of("top", Set.of()))), mine.find());
        }
    }
}
