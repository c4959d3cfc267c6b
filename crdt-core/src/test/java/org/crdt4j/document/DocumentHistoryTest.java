// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.EnumHistory;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.junit.jupiter.api.Test;

/** Documents with histories, beyond the law of changed classes. A replica without the history writes the names that 0.3.0 wrote. */
final class DocumentHistoryTest {

    private final Replica plain = Replica.builder("plain").open();
    private final ReplicatedDocument withoutHistory = plain.document("job");
    private Replica declared;

    private ReplicatedDocument with(Codec.Builder classes) {
        declared = Replica.builder("declared").codec(classes.build()).open();
        exchange();
        return declared.document("job");
    }

    private void exchange() {
        plain.deltasSince(declared.version()).forEach(declared::receive);
        declared.deltasSince(plain.version()).forEach(plain::receive);
    }

    enum State {
        OPEN,
        COMPLETED
    }

    record Before(
            String site,
            @MergeAs(Kind.COUNTER) int calls,
            Set<String> tags,
            @MergeAs(Kind.TEXT) String text) {}

    record After(
            String location,
            @MergeAs(Kind.COUNTER) int visits,
            Set<State> states,
            @MergeAs(Kind.TEXT) String notes) {}

    private ReplicatedDocument withRenames() {
        ClassHistory history = ClassHistory.start("site", "calls", "tags", "text")
                .renamed("site", "location")
                .renamed("calls", "visits")
                .renamed("tags", "states")
                .renamed("text", "notes")
                .inDocuments();
        return with(Codec.builder()
                .register(After.class, 100, history)
                .register(State.class, 101, EnumHistory.start().renamed("DONE", State.COMPLETED)));
    }

    @Test
    void documentUnderTheNewNames_isReadAndChangedInPlace() {
        After stored = new After("Cork", 2, Set.of(State.COMPLETED), "leak");
        withoutHistory.write(stored);
        ReplicatedDocument job = withRenames();
        assertEquals(stored, job.read(After.class));

        After changed = new After("Vigo", 3, Set.of(State.OPEN), "leak in roof");
        job.write(changed);
        exchange();
        assertEquals(changed, job.read(After.class));
        assertEquals(changed, withoutHistory.read(After.class));
    }

    @Test
    void fieldsUnderBothNames_areCombinedLikeConcurrentWrites() {
        withoutHistory.write(new Before("Cork", 5, Set.of("DONE"), "leak. "));
        withoutHistory.write(new After("Vigo", 2, Set.of(State.OPEN, State.COMPLETED), "rust."));
        ReplicatedDocument job = withRenames();
        assertEquals(new After("Vigo", 7, Set.of(State.OPEN, State.COMPLETED), "leak. rust."), job.read(After.class));

        for (After changed : List.of(
                new After("Oslo", 8, Set.of(State.OPEN), "leak. no rust."),
                new After("Rome", 1, Set.of(State.COMPLETED), "a leak. no rust"),
                new After(null, 0, Set.of(), ""))) {
            job.write(changed);
            assertEquals(changed, job.read(After.class));
        }
    }

    record Site(String site, String notes) {}

    record Location(String location, String notes) {}

    private ReplicatedDocument withLocation(ClassHistory start) {
        return with(Codec.builder()
                .register(Location.class, 100, start.renamed("site", "location").inDocuments()));
    }

    @Test
    void registerUnderBothNames_isNullAfterTheFirstVersionWritesNull() {
        withoutHistory.write(new Site("Cork", "leak"));
        withoutHistory.write(new Location("Vigo", "leak"));
        ReplicatedDocument job =
                withLocation(ClassHistory.start("site", "notes").inDocuments());
        job.write(new Location("Oslo", "leak"));
        exchange();

        for (String site : new String[] {null, "Rome", null}) {
            withoutHistory.write(new Site(site, "leak"));
            exchange();
            assertEquals(new Location(site, "leak"), job.read(Location.class));
            assertEquals(
                    Optional.ofNullable(site), job.read(it -> it.at("location").value()));
        }
    }

    @Test
    void pathWithTheNewName_isRefusedWhereItWouldMissTheField() {
        withoutHistory.write(new Site("Cork", "leak"));
        withoutHistory.update(it -> it.at("earlier", "site").assign("Bern"));
        plain.document("other").write(new Site("Cork", "leak"));
        ReplicatedDocument nested =
                withLocation(ClassHistory.start("site", "notes").inDocuments());
        ReplicatedDocument job = declared.document("other");

        String refusal = assertThrows(
                        IllegalArgumentException.class,
                        () -> job.update(it -> it.at("location").assign("Vigo")))
                .getMessage();
        assertTrue(refusal.contains("use 'site' in paths"), refusal);
        assertThrows(
                IllegalArgumentException.class,
                () -> job.read(it -> it.at("location").value()));
        assertThrows(IllegalArgumentException.class, () -> job.write(Map.of("location", "Vigo")));
        assertThrows(
                IllegalArgumentException.class,
                () -> nested.read(it -> it.at("earlier").at("location").value()));
        assertEquals(Map.of("site", "Cork", "notes", "leak"), job.toMap());
    }

    @Test
    void pathWithTheNewName_isAllowedInADocumentOfAnotherShape() {
        withoutHistory.write(Map.of("site", "example.org", "visitors", 3));
        ReplicatedDocument page =
                withLocation(ClassHistory.start("site", "notes").inDocuments());

        page.update(it -> it.at("location").assign("/home"));

        assertEquals(Map.of("site", "example.org", "visitors", 3, "location", "/home"), page.toMap());
    }

    @Test
    void pathWithTheNewName_reachesTheFirstVersionIfTheRegisterIsUnderBothNames() {
        ReplicatedDocument job = withLocation(ClassHistory.start("site", "notes"));
        job.write(new Location("Cork", "leak"));

        job.update(it -> it.at("location").assign("Vigo"));
        exchange();
        assertEquals(new Site("Vigo", "leak"), withoutHistory.read(Site.class));

        job.update(it -> it.at("location").remove());
        exchange();
        assertEquals(new Site(null, "leak"), withoutHistory.read(Site.class));
        assertEquals(new Location(null, "leak"), job.read(Location.class));
    }

    @Test
    void pathsOfAReleasedProgram_areNeverRefused() {
        withoutHistory.write(new Site("Cork", "leak"));
        ReplicatedDocument job = withLocation(ClassHistory.start("site", "notes"));
        ReplicatedDocument page = declared.document("page");

        job.update(it -> it.at("location").assign("Vigo"));
        page.write(Map.of("site", "example.org"));
        page.write(Map.of("site", "example.org", "location", "/home"));

        assertEquals(new Location("Vigo", "leak"), job.read(Location.class));
        assertEquals(Map.of("site", "example.org", "location", "/home"), page.toMap());
    }

    @Test
    void pathWithTheNewName_isLoggedOnceWhereItMayMissTheField() {
        record Page(String id, @MergeAs(Kind.COUNTER) long views) {}
        ClassHistory history = ClassHistory.start("id", "hits").inDocuments().renamed("hits", "views");
        ReplicatedDocument page = with(Codec.builder().register(Page.class, 100, history));
        page.write(new Page("home", 0));

        assertEquals(List.of(), LoggedAdvice.during(() -> {
            declared.document("film").write(Map.of("title", "Up"));
            declared.document("film").update(it -> it.at("views").increment(1));
        }));
        List<String> lines = LoggedAdvice.during(() -> {
            page.update(it -> it.at("views").increment(1));
            declared.document("empty").update(it -> it.at("views").increment(1));
        });

        assertEquals(1, lines.size(), lines.toString());
        assertTrue(lines.get(0).contains("use 'hits' in paths"), lines.get(0));
    }

    @Test
    void plainValuesOfAReleasedProgram_haveOnlyTheNewNames() {
        record Outer(After inner) {}
        ReplicatedDocument job = withRenames();
        After written = new After("Cork", 2, Set.of(State.OPEN), "leak");
        job.write(written);
        declared.document("outer").write(new Outer(written));

        Map<String, Object> plain =
                Map.of("location", "Cork", "visits", 2L, "states", List.of("OPEN"), "notes", "leak");
        assertEquals(plain, job.toMap());
        assertEquals(Optional.of(Map.of("inner", plain)), declared.plainValue("outer"));

        for (String site : new String[] {"Rome", null}) {
            exchange();
            withoutHistory.write(new Before(site, 2, Set.of("OPEN"), "leak"));
            exchange();
            assertEquals(site, job.toMap().get("location"));
            assertEquals(site == null ? 3 : 4, job.toMap().size());
        }
    }

    @Test
    void mapWithEitherNames_reachesBothVersions() {
        ReplicatedDocument job = withRenames();
        job.write(new After("Cork", 2, Set.of(State.OPEN), "leak"));

        job.write(Map.of("location", "Vigo", "visits", 3, "states", List.of("OPEN"), "notes", "leaks"));
        exchange();
        assertEquals(new Before("Vigo", 3, Set.of("OPEN"), "leaks"), withoutHistory.read(Before.class));

        job.write(Map.of("site", "Oslo", "calls", 4, "tags", List.of("OPEN"), "text", "a leak"));
        exchange();
        assertEquals(new Before("Oslo", 4, Set.of("OPEN"), "a leak"), withoutHistory.read(Before.class));
        assertEquals(new After("Oslo", 4, Set.of(State.OPEN), "a leak"), job.read(After.class));
    }

    @MergeAs(Kind.DOCUMENT)
    record Trip(String from, String to, String via) {}

    @Test
    void changesBeforeTheLineForDocuments_keepTheirMeaning_andLaterOnesApplyInFull() {
        record Released(String from, String to) {}
        withoutHistory.write(new Released("Cork", "Vigo"));
        ClassHistory history = ClassHistory.start("to", "from")
                .renamed("to", "swapped")
                .renamed("from", "to")
                .renamed("swapped", "from")
                .inDocuments()
                .added("via", "direct");

        ReplicatedDocument trip = with(Codec.builder().register(Trip.class, 100, history));

        assertEquals(new Trip("Cork", "Vigo", "direct"), trip.read(Trip.class));
    }

    @Test
    void historyWithChangesAndWithoutTheLineForDocuments_isRefusedThere_andWorksForValues() {
        record Tour(Optional<Trip> trip) {}
        Trip value = new Trip("Cork", "Vigo", "Brest");
        for (ClassHistory history : List.of(
                ClassHistory.start("from", "to").added("via", "direct"),
                ClassHistory.start("from", "to", "over").renamed("over", "via"),
                ClassHistory.start("from", "to", "via", "fare").removed("fare", 0))) {
            Replica replica = Replica.builder("new")
                    .codec(Codec.builder().register(Trip.class, 100, history).build())
                    .open();
            ReplicatedDocument trip = replica.document("trip");

            for (Runnable use : List.<Runnable>of(
                    () -> trip.read(Trip.class),
                    () -> trip.write(value),
                    () -> trip.write(new Tour(Optional.empty())),
                    () -> trip.read(Policy.of(Tour.class)::misfitsIn),
                    () -> trip.update(
                            it -> it.at("all").records(Trip.class, "from").add(value)))) {
                String refusal =
                        assertThrows(IllegalArgumentException.class, use::run).getMessage();
                assertTrue(refusal.contains("Trip has changes and lacks inDocuments()"), refusal);
            }
            assertEquals(Map.of(), trip.toMap());
            trip.update(it -> it.at("whole").assign(value));
            assertEquals(Optional.of(value), trip.read(it -> it.at("whole").value()));
        }
    }

    @Test
    void lineForDocumentsAtTheEnd_keepsAStoredNull() {
        Trip stored = new Trip("Cork", "Vigo", null);
        withoutHistory.write(stored);
        ClassHistory history =
                ClassHistory.start("from", "to").added("via", "direct").inDocuments();

        assertEquals(
                stored, with(Codec.builder().register(Trip.class, 100, history)).read(Trip.class));
    }

    record OldTask(String id, String title) {}

    record OldPlan(@MergeById("id") List<OldTask> tasks) {}

    record Task(String key, String title) {}

    record Plan(@MergeById("key") List<Task> steps) {}

    @Test
    void listWhoseNameAndIdAreRenamed_isSharedByBothVersions() {
        withoutHistory.write(new OldPlan(List.of(new OldTask("a", "drain"))));
        ReplicatedDocument plan = with(Codec.builder()
                .register(
                        Plan.class,
                        100,
                        ClassHistory.start("tasks").renamed("tasks", "steps").inDocuments())
                .register(
                        Task.class,
                        101,
                        ClassHistory.start("id", "title").renamed("id", "key").inDocuments()));
        assertEquals(new Plan(List.of(new Task("a", "drain"))), plan.read(Plan.class));

        plan.write(new Plan(List.of(new Task("b", "seal"), new Task("a", "drain"))));
        withoutHistory.write(new OldPlan(List.of(new OldTask("a", "drain it"))));
        exchange();
        assertEquals(new Plan(List.of(new Task("b", "seal"), new Task("a", "drain it"))), plan.read(Plan.class));
        assertEquals(
                new OldPlan(List.of(new OldTask("b", "seal"), new OldTask("a", "drain it"))),
                withoutHistory.read(OldPlan.class));
    }

    record Reused(String title, String name) {}

    @Test
    void formerNameThatWasUsedAgainWithoutTheHistory_keepsItsMeaning() {
        withoutHistory.write(new Reused("Pump", "Ann"));
        ClassHistory history = ClassHistory.start("name")
                .renamed("name", "title")
                .added("name", null)
                .inDocuments();
        ReplicatedDocument job = with(Codec.builder().register(Reused.class, 100, history));
        assertEquals(new Reused("Pump", "Ann"), job.read(Reused.class));

        job.write(new Reused(null, "Bob"));
        assertEquals(new Reused(null, "Bob"), job.read(Reused.class));
    }

    @MergeAs(Kind.DOCUMENT)
    record Address(String street, String city) {}

    record Added(String email, @MergeAs(Kind.FLAG) boolean active, Address address) {}

    @Test
    void addedComponents_haveTheirDefaults_untilTheyAreWritten() {
        ClassHistory history = ClassHistory.start()
                .inDocuments()
                .added("email", "none")
                .added("active", true)
                .added("address", new Address("Quay", "Cork"));
        ReplicatedDocument job =
                with(Codec.builder().register(Added.class, 100, history).register(Address.class, 101));
        assertEquals(new Added("none", true, new Address("Quay", "Cork")), job.read(Added.class));

        Added changed = new Added(null, false, new Address("Quay", "Vigo"));
        job.write(changed);
        assertEquals(changed, job.read(Added.class));
    }

    @Test
    void valuesOfAnUnknownClass_areHiddenAndKept() {
        Address cork = new Address("Quay", "Cork");
        ReplicatedDocument job = with(Codec.builder().register(Address.class, 100));
        job.update(it -> {
            it.at("home").assign(cork);
            it.at("stops").assign(List.of("depot", cork));
        });
        exchange();
        record Stops(@MergeAs(Kind.REGISTER) List<Object> stops) {}
        record Home(@MergeAs(Kind.REGISTER) Address home) {}

        assertEquals(Map.of("stops", List.of("depot")), withoutHistory.toMap());
        assertThrows(
                IncompatibleTypeException.class,
                () -> withoutHistory.read(it -> it.at("home").value()));
        assertThrows(IncompatibleTypeException.class, () -> withoutHistory.read(Home.class));
        withoutHistory.write(new Stops(List.of("depot", "yard")));
        exchange();
        assertEquals(new Stops(List.of("depot", cork, "yard")), job.read(Stops.class));
        assertEquals(new Home(cork), job.read(Home.class));
    }

    record Signature(String by) {
        Signature {
            Objects.requireNonNull(by);
        }
    }

    record Report(
            Signature author,
            Optional<Signature> approver,
            @MergeByKey Map<String, Signature> witnesses) {}

    @Test
    void constructorThatRefusesNull_allowsTheFirstWrite_andReadingBeforeItSaysWhatToDeclare() {
        String refusal = assertThrows(IllegalStateException.class, () -> withoutHistory.read(Report.class))
                .getMessage();
        assertTrue(refusal.contains("no value for [by]: declare a default with @OrElse"), refusal);

        Report report = new Report(
                new Signature("Ann"), Optional.of(new Signature("Bob")), Map.of("first", new Signature("Cy")));
        withoutHistory.write(report);
        assertEquals(report, withoutHistory.read(Report.class));
    }

    @Test
    void nullAsNestedRecord_isRefusedWithWhatToDeclare() {
        Report unsigned = new Report(null, Optional.empty(), Map.of());
        String refusal = assertThrows(IllegalArgumentException.class, () -> withoutHistory.write(unsigned))
                .getMessage();
        assertTrue(refusal.contains("declare it as Optional<Signature>"), refusal);
    }
}
