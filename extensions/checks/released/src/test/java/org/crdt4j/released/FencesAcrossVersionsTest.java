// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.AnyJudge.JOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.crdt4j.jdbc.Database;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.SyncException;
import org.crdt4j.spaces.sync.SyncReason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A device moves between a server of a release and one of today's version. Each refusal writes its fence, in the form of that version. */
@Tag("slow")
@ParameterizedClass
@MethodSource("releases")
final class FencesAcrossVersionsTest extends DatabaseOfServers {

    private final Deque<AnyJudge> servers = new ArrayDeque<>();
    private final SwitchedNetwork network = new SwitchedNetwork(InstantSource.system());
    private final Spaces device = Spaces.builder("ann")
            .store(new MemoryStore())
            .server(network, () -> "ann")
            .open();
    private final Space job = device.space(JOB);
    private CompletableFuture<Void> upload;

    static Stream<Arguments> releases() {
        return Stream.of(Arguments.of(ReleasedVersion.last(), Database.POSTGRESQL));
    }

    @AfterEach
    void closeAll() {
        network.switchOff();
        device.close();
        servers.forEach(AnyJudge::close);
    }

    private AnyJudge serverThatRefuses(String object, boolean isOfToday) {
        AnyJudge server = isOfToday ? new JudgeProgram() : release.start(AnyJudge.class, JudgeProgram.class);
        server.serve(database, object);
        servers.push(server);
        return server;
    }

    private void moveTo(AnyJudge server) {
        network.switchOff();
        network.switchOn(server.port());
    }

    private void await(String what, BooleanSupplier condition) {
        Waiting.until(what, () -> {
            if (!network.hasDialed()) {
                device.reconnect();
            }
            return condition.getAsBoolean();
        });
    }

    private void awaitAnswer() {
        await("an answer", job.sync().synced()::isDone);
    }

    private void awaitRefusal(CompletableFuture<Void> confirmation) {
        await("a refusal", confirmation::isDone);
        Throwable failure =
                assertThrows(CompletionException.class, confirmation::join).getCause();
        assertEquals(
                SyncReason.Kind.RULE,
                assertInstanceOf(SyncException.class, failure).reason().kind());
    }

    private void beRefusedAndAcceptedBy(AnyJudge server, String object) {
        moveTo(server);
        awaitRefusal(job.sync().confirm(() -> job.set(object).add("refused")));
        CompletableFuture<Void> stored =
                job.sync().confirm(() -> job.counter("hours").increment());
        await("a confirmation", stored::isDone);
        stored.join();
    }

    /* Returns the confirmation of an order that waits behind the upload. */
    private CompletableFuture<Void> holdAnUploadAt(AnyJudge server) {
        moveTo(server);
        awaitAnswer();
        CompletableFuture<Void> begun = server.holdCommit();
        upload = job.sync().confirm(() -> job.set("parts").add("roof"));
        await("the commit", begun::isDone);
        network.switchOff();
        return server.order();
    }

    /* A promotion changes the timeline, so that it no longer matches the stored one. */
    private void failOver() {
        PostgresCluster.execute(database, "update crdt_identity set lineage = 'before ' || lineage");
    }

    private void assertOutcome(AnyJudge server, Set<String> parts, long hours, long orders) {
        moveTo(server);
        awaitAnswer();
        try (Spaces reader =
                Spaces.builder("reader").store(SpacesProgram.store(database)).open()) {
            for (Space each : List.of(reader.space(JOB), job)) {
                Waiting.untilEqual(orders, () -> each.counter("orders").value());
                assertEquals(parts, each.set("parts").snapshot());
                assertEquals(Set.of(), each.set("prices").snapshot());
                assertEquals(hours, each.counter("hours").value());
            }
        }
    }

    @Test
    void eachVersionRefusesAndAccepts_afterARefusalByTheOther() {
        AnyJudge old = serverThatRefuses("prices", false);
        AnyJudge today = serverThatRefuses("prices", true);

        List.of(old, today, old, today).forEach(server -> beRefusedAndAcceptedBy(server, "prices"));

        assertOutcome(old, Set.of(), 4, 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void anUploadThatOneVersionIsStoring_isNotRefusedByTheOther(boolean isSlowOfToday) {
        AnyJudge slow = serverThatRefuses("prices", isSlowOfToday);
        AnyJudge strict = serverThatRefuses("parts", !isSlowOfToday);
        beRefusedAndAcceptedBy(strict, "parts");
        CompletableFuture<Void> order = holdAnUploadAt(slow);

        moveTo(strict);
        await("a postponement", () -> strict.postponements() > 0);
        network.switchOff();
        slow.resume();

        Waiting.forResult(order);
        assertOutcome(slow, Set.of("roof"), 1, 1);
        Waiting.forResult(upload);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void aFailoverDropsNothing_afterAnEarlierRefusalByTheOtherVersion(boolean isLateOfToday) {
        AnyJudge late = serverThatRefuses("prices", isLateOfToday);
        beRefusedAndAcceptedBy(serverThatRefuses("prices", !isLateOfToday), "prices");
        CompletableFuture<Void> order = holdAnUploadAt(late);

        failOver();
        late.resume();

        Waiting.forResult(order);
        assertOutcome(late, Set.of("roof"), 1, 1);
    }

    @Test
    @Tag("long")
    void anUploadThatTheReleaseRefusesAfterAFailover_isNotStoredByTodaysVersion() {
        AnyJudge late = serverThatRefuses("prices", true);
        beRefusedAndAcceptedBy(late, "prices");
        CompletableFuture<Void> order = holdAnUploadAt(late);

        failOver();
        moveTo(serverThatRefuses("parts", false));
        awaitRefusal(upload);
        late.resume();

        assertInstanceOf(
                LostChangesException.class,
                assertThrows(CompletionException.class, () -> Waiting.forResult(order))
                        .getCause());
        assertOutcome(late, Set.of(), 1, 0);
    }
}
