// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A refusal affects only the changes that it concerns, whatever happens at the same time. */
final class RefusalRacesTest {

    private final Devices devices = new Devices();
    private volatile Runnable duringRule = () -> {};
    private final Server server = devices.server(
            new MemoryStore(),
            settings -> settings,
            endpoint -> endpoint.maxMessageBytes(64 << 10).rule(this::judge));
    private final Space office = server.space("s");
    private final Device ann = devices.device("ann", server);
    private final Space space = ann.synced("s");

    private Verdict judge(String user, Upload upload) {
        duringRule.run();
        return upload.after().set("tools").contains("forbidden") ? Verdict.refuse("wrong") : Verdict.accept();
    }

    @AfterEach
    void close() {
        devices.close();
    }

    private CompletableFuture<Void> add(String tool) {
        return space.sync().confirm(() -> space.set("tools").add(tool));
    }

    private CompletableFuture<Void> addAndLoseTheAnswer(String tool) {
        duringRule = () -> ann.cable().cutAt(Frame.State.class::isInstance);
        CompletableFuture<Void> added = add(tool);
        ann.await("s", SyncStatus.State.OFFLINE);
        duringRule = () -> {};
        return added;
    }

    @Test
    void aStoredChangeWhoseAnswerWasLostDoesNotFailWithALaterValueThatIsTooLarge() {
        var valid = addAndLoseTheAnswer("tape");
        var large = add("x".repeat(70_000));
        ann.goOnline();

        done(valid);
        assertThrows(CompletionException.class, () -> done(large));
        assertEquals(Set.of("tape"), office.set("tools").snapshot());
    }

    @Test
    void aStoredChangeWhoseAnswerWasLostDoesNotFailWhenTheUserMayOnlyRead() {
        var valid = addAndLoseTheAnswer("tape");
        var late = add("saw");
        devices.access.put("ann s", Access.READ);
        ann.goOnline();

        done(valid);
        assertThrows(CompletionException.class, () -> done(late));
        assertEquals(Set.of("tape"), office.set("tools").snapshot());
    }

    /* The work of the second step could otherwise name events that a crash loses together with the first step. */
    @Test
    void aDeviceStoresTheStepForARefusalBeforeItTakesAnother() {
        CompletableFuture<Void> answered =
                holdTheRuleAfter(() -> space.set("tools").add("forbidden"));
        stored(space, () -> space.register("photo").assign("x".repeat(70_000)));
        Line.Held step = ann.line().holdCommitOfChanges();
        answered.complete(null);
        for (step.awaitArrival(); space.sync().setAside().isEmpty(); step.awaitArrival()) {
            Line.Held earlier = step;
            step = ann.line().holdCommitOfChanges();
            earlier.resume();
        }
        space.sync().setAside().get(0).discard(); // it waits for the queue of the space
        List<SetAsideWork> beforeTheCommit = space.sync().setAside();
        step.resume();

        assertEquals(List.of(), beforeTheCommit);
        done(add("tape"));
        assertEquals(Set.of("photo"), space.sync().setAside().get(0).objects());
    }

    /* Returns once the rule is asked. The rule answers when the result is completed. */
    private CompletableFuture<Void> holdTheRuleAfter(Runnable cause) {
        CompletableFuture<Void> asked = new CompletableFuture<>();
        CompletableFuture<Void> answered = new CompletableFuture<>();
        duringRule = () -> {
            asked.complete(null);
            done(answered);
        };
        cause.run();
        done(asked);
        return answered;
    }

    @Test
    void revokedWorkReturnsWithDefaultsThatMergeWithThoseOfTheServer() {
        done(add("tape"));
        ann.goOffline("s");
        space.initialize(tx -> tx.twoPhaseSet("rooms").add("hall"));
        stored(space, () -> space.set("tools").add("saw"));
        stored(office, () -> office.initialize(tx -> tx.twoPhaseSet("rooms").add("attic")));
        devices.access.put("ann s", Access.NONE);
        ann.goOnline();
        ann.await("s", SyncStatus.State.DENIED);
        devices.access.clear();
        ann.synced("s");

        assertEquals(List.of(), ann.synced("s").sync().setAside());
        assertEquals(Set.of("tape", "saw"), office.set("tools").snapshot());
        assertEquals(Set.of("hall", "attic"), office.twoPhaseSet("rooms").snapshot());
    }

    @Test
    void aRefusalThatComesWithOtherInitialContentFailsOnlyTheRefusedEdit() {
        ann.goOffline("s");
        space.initialize(tx -> tx.set("tools").add("roller"));
        var valid = add("tape");
        var invalid = add("forbidden");
        CompletableFuture<Void> answered = holdTheRuleAfter(ann::goOnline);
        office.initialize(tx -> tx.set("tools").add("brush"));
        answered.complete(null);

        done(valid);
        assertThrows(CompletionException.class, () -> done(invalid));
        assertEquals(Set.of("brush", "tape"), office.set("tools").snapshot());
    }
}
