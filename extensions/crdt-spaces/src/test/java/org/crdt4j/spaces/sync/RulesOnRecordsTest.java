// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.document.OrElse;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Processes;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.store.MemoryStore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Upload rules refuse a part that reading would hide, and accept what the write of a record adds to the user's edit. */
final class RulesOnRecordsTest {

    @MergeAs(Kind.DOCUMENT)
    record Shift(int from, int to) {
        Shift {
            if (from > to) {
                throw new IllegalArgumentException("the shift ends before it begins");
            }
        }
    }

    record Roster(
            String owner,
            boolean approved,
            String title,
            @MergeByKey Map<String, Shift> shifts) {
        Roster {
            Objects.requireNonNull(owner);
        }
    }

    record Draft(boolean approved, String title) {}

    record Badge(String name, @Nullable String role) {
        Badge {
            role = role == null ? "guest" : role;
        }
    }

    @MergeAs(Kind.DOCUMENT)
    record Fee(int cents, @OrElse("19") int tax) {}

    record Visit(int id, String note, Fee fee, int rank) {}

    @MergeAs(Kind.DOCUMENT)
    record Extra(String note, Fee fee, int rank) {}

    record Offer(
            String title,
            Fee fee,
            @MergeById("id") List<Visit> visits,
            @MergeByKey Map<String, Extra> extras) {
        static Offer of(String text, Fee fee, int rank) {
            Visit visit = new Visit(1, text, fee, rank);
            return new Offer(text, fee, List.of(visit), Map.of("a", new Extra(text, fee, rank)));
        }
    }

    private final Devices devices = new Devices();
    private final Server server = devices.server(
            new MemoryStore(),
            settings -> settings,
            endpoint -> endpoint.rule(UploadRule.documents("roster", Roster.class))
                    .rule(UploadRule.readOnly("roster", Roster.class, "owner", "approved"))
                    .rule(UploadRule.readOnly("badge", Badge.class, "role"))
                    .rule(UploadRule.documents("open", Roster.class))
                    .rule(UploadRule.readOnly("draft", Draft.class, "approved"))
                    .rule(UploadRule.readOnly(
                            "offer", Offer.class, "fee", "visits.fee", "visits.rank", "extras.fee", "extras.rank")));
    private final Device ann = devices.device("ann", server);
    private final Space office = server.space("s");

    @BeforeEach
    void start() {
        Roster roster = new Roster("Cy", false, "May", Map.of("early", new Shift(6, 14)));
        Processes.done(office.confirm(() -> office.document("roster").write(roster)));
        ann.synced("s");
    }

    @AfterEach
    void close() {
        devices.close();
    }

    private List<String> refusals() {
        return ann.synced("s").sync().setAside().stream()
                .map(work -> work.reason().message())
                .toList();
    }

    @Test
    void deletedRecordWithAProtectedWitness_isCreatedAgainOnlyWithTheDefault() {
        record Dated(boolean approved, @MergeByKey Map<String, Integer> days) {}
        Dated shown = new Dated(false, Map.of("May", 2));
        ReplicatedDocument draft = ann.space("s").document("draft");
        draft.write(shown);
        draft.delete();
        draft.write(shown, new Dated(false, Map.of("May", 1)));
        assertEquals(List.of(), refusals());

        draft.write(new Draft(true, "June"));
        assertEquals(List.of("clients cannot change 'approved' of 'draft'"), refusals());
        draft.write(new Draft(false, "July"));

        assertEquals(1, refusals().size());
        assertEquals(
                Optional.of(new Draft(false, "July")), office.document("draft").find(Draft.class));
    }

    @Test
    void firstRecordOfDefaults_reachesTheServer() {
        Draft blank = new Draft(false, null);
        ann.space("s").document("draft").updateOrCreate(Draft.class, it -> blank);

        assertEquals(List.of(), refusals());
        assertEquals(Optional.of(blank), office.document("draft").find(Draft.class));
    }

    @Test
    void formAfterADeletion_isAccepted_andLeavesTheRecordDeleted() {
        Roster shown = ann.space("s").document("roster").read(Roster.class);
        Processes.done(office.confirm(() -> office.document("roster").delete()));

        ann.synced("s").document("roster").write(shown, new Roster("Cy", false, "June", shown.shifts()));

        assertEquals(List.of(), refusals());
        assertEquals(Optional.empty(), office.document("roster").find(Roster.class));
        assertEquals(List.of(), office.names("", "", 1));
    }

    @Test
    void removalOfEveryField_isAcceptedAfterARefusedChange() {
        Processes.done(office.confirm(() -> office.document("note").write(new Badge("Eve", "host"))));
        Space local = ann.synced("s");
        local.document("roster").update(it -> it.at("approved").assign(true));
        local.document("note").write(Map.of());

        assertEquals(List.of("clients cannot change 'approved' of 'roster'"), refusals());
        assertEquals(List.of("roster"), office.names("", "", 9));
    }

    @Test
    void uploadThatHidesAPart_isRefused() {
        ann.space("s")
                .document("roster")
                .update(it -> it.at("shifts", "early", "to").assign(5));

        assertEquals(List.of("'roster' is not a valid Roster: the shift ends before it begins"), refusals());
    }

    @Test
    void editBesideAPartThatIsHiddenAlready_isAccepted() {
        Processes.done(office.confirm(() -> office.document("roster")
                .update(it -> it.at("shifts", "early", "to").assign(5))));
        ann.synced("s")
                .document("roster")
                .updateOrCreate(Roster.class, it -> new Roster(it.owner(), it.approved(), "June", it.shifts()));

        assertEquals(List.of(), refusals());
        assertEquals(
                new Roster("Cy", false, "June", Map.of()),
                office.document("roster").read(Roster.class));
    }

    @Test
    void editAfterARefusedCreation_createsTheRecord() {
        ann.goOffline("s");
        ann.space("s").document("draft/1").write(new Draft(true, "Roof"));
        ann.space("s").document("draft/1").write(new Draft(true, "Wall"));
        ann.space("s").document("draft/2").write(new Draft(true, null));
        ann.space("s").document("draft/2").write(new Draft(true, "Door"));
        ann.goOnline();

        assertEquals(2, refusals().size());
        for (Space space : List.of(office, ann.space("s"))) {
            assertEquals(
                    Optional.of(new Draft(false, "Wall")),
                    space.document("draft/1").find(Draft.class));
            assertEquals(
                    Optional.of(new Draft(false, "Door")),
                    space.document("draft/2").find(Draft.class));
        }
    }

    @Test
    void editThatNeedsAValueOfARefusedCreation_isSetAsideWithIt() {
        ann.goOffline("s");
        ann.space("s").document("roster/2").write(new Roster("Ann", false, "May", Map.of()));
        ann.space("s").document("roster/2").write(new Roster("Ann", false, "June", Map.of()));
        ann.goOnline();

        List<SetAsideWork> work = ann.synced("s").sync().setAside();
        assertEquals(
                "June",
                work.get(work.size() - 1).read().document("roster/2").toMap().get("title"));
        assertEquals(Map.of(), office.document("roster/2").snapshot());
    }

    private List<String> refusalsOfAnOfflineCreation(Fee fee) {
        ann.goOffline("s");
        ann.space("s").document("offer").write(Offer.of("Roof", fee, 0));
        long written = System.currentTimeMillis();
        until(() -> System.currentTimeMillis() > written + 1);
        Processes.done(office.confirm(() -> office.document("offer").write(Offer.of("Roof", new Fee(500, 7), 3))));
        ann.goOnline();
        return refusals();
    }

    @Test
    void defaultsOfProtectedRecordsAndItems_areAcceptedBesideTheValuesOfTheServer() {
        assertEquals(List.of(), refusalsOfAnOfflineCreation(new Fee(0, 19)));
        assertEquals(
                Offer.of("Roof", new Fee(500, 7), 3), office.document("offer").read(Offer.class));
    }

    @Test
    void losingValueInAProtectedRecord_isRefused() {
        assertEquals(List.of("clients cannot change 'fee' of 'offer'"), refusalsOfAnOfflineCreation(new Fee(1, 19)));
    }

    @Test
    void defaultOfAnotherClass_isRefusedAlthoughItLoses() {
        record Approved(@OrElse("true") boolean approved) {}
        ann.goOffline("s");
        ann.space("s").document("draft").write(new Approved(true));
        Processes.done(office.confirm(
                () -> office.document("draft").update(it -> it.at("approved").assign(false))));
        ann.goOnline();

        assertEquals(List.of("clients cannot change 'approved' of 'draft'"), refusals());
    }

    @Test
    void editThatTouchesAProtectedField_isAccepted() {
        Fee fee = new Fee(500, 7);
        Processes.done(office.confirm(() -> office.document("offer").write(Offer.of("Roof", fee, 3))));
        ann.synced("s").document("offer").write(Offer.of("Wall", fee, 3));

        assertEquals(List.of(), refusals());
        assertEquals(Offer.of("Wall", fee, 3), office.document("offer").read(Offer.class));
    }

    @Test
    void defaultOfAProtectedComponent_isAcceptedBesideTheValueOfTheServer() {
        ann.goOffline("s");
        ann.space("s").document("draft").write(new Draft(false, "July"));
        Processes.done(office.confirm(
                () -> office.document("draft").update(it -> it.at("approved").assign(true))));
        ann.goOnline();

        assertEquals(List.of(), refusals());
        assertEquals(new Draft(true, "July"), office.document("draft").read(Draft.class));
    }

    @Test
    void newDocumentWithTheDefaultsOfProtectedComponents_isAccepted() {
        Offer offer = Offer.of("Roof", new Fee(0, 19), 0);
        ann.space("s").document("draft").write(new Draft(false, "July"));
        ann.space("s").document("offer").write(offer);

        assertEquals(List.of(), refusals());
        assertEquals(new Draft(false, "July"), office.document("draft").read(Draft.class));
        assertEquals(offer, office.document("offer").read(Offer.class));
    }

    @Test
    void initialContentWithTheDefaultsOfProtectedComponents_isAccepted() {
        Offer offer = Offer.of("Roof", new Fee(0, 19), 0);
        ann.space("s").initialize(tx -> {
            tx.document("draft").write(new Draft(false, "July"));
            tx.document("offer").write(offer);
        });
        ann.space("s").document("draft").update(it -> it.at("title").assign("August"));
        ann.space("s").document("offer").update(it -> it.at("title").assign("Roof"));

        assertEquals(List.of(), refusals());
        assertEquals(new Draft(false, "August"), office.document("draft").read(Draft.class));
        assertEquals(offer, office.document("offer").read(Offer.class));
    }

    @Test
    void documentThatIsDeletedAndWrittenAgainWithDefaults_isAccepted() {
        ann.space("s").document("draft").write(new Draft(false, "July"));
        ann.synced("s").update(tx -> {
            tx.document("draft").delete();
            tx.document("draft").write(new Draft(false, "August"));
        });

        assertEquals(List.of(), refusals());
        assertEquals(new Draft(false, "August"), office.document("draft").read(Draft.class));
    }

    @Test
    void removalOrDeletionBesideAnEdit_isAccepted() {
        Roster roster = office.document("roster").read(Roster.class);
        Processes.done(office.confirm(() -> office.document("open").write(roster)));
        Space offline = ann.synced("s");
        ann.goOffline("s");
        offline.document("open").delete();
        offline.document("roster").write(new Roster("Cy", false, "June", Map.of()));
        Roster edited = new Roster("Cy", false, "May", Map.of("early", new Shift(7, 14)));
        Processes.done(office.confirm(() ->
                List.of("open", "roster").forEach(name -> office.document(name).write(edited))));
        ann.goOnline();

        assertEquals(List.of(), refusals());
        assertEquals(
                new Roster("Cy", false, "June", Map.of()),
                office.document("roster").read(Roster.class));
        assertEquals(Optional.empty(), office.document("open").find(Roster.class));
    }

    @Test
    void defaultOfAConstructor_mayBeStoredInAProtectedComponent() {
        ann.space("s").document("badge").write(new Badge("Ann", null));
        assertEquals(List.of(), refusals());
        assertEquals(
                Map.of("name", "Ann", "role", "guest"), office.document("badge").toMap());

        ann.space("s").document("badge").write(new Badge("Ann", "owner"));

        assertEquals(List.of("clients cannot change 'role' of 'badge'"), refusals());
    }
}
