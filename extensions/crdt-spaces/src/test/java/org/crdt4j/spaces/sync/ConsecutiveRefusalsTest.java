// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.document.MergeById;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Changes that a rule refuses one upload after another with one message are one piece of work. */
final class ConsecutiveRefusalsTest {

    record Room(String id, String wall, String floor) {}

    record House(@MergeById("id") List<Room> rooms) {}

    private volatile String message = "the job is approved";
    private final Devices devices = new Devices();
    private final Server server = devices.server(
            new MemoryStore(),
            settings -> settings,
            endpoint -> endpoint.rule((user, upload) -> Verdict.refuse(message)));
    private final Device ann = devices.device("ann", server);
    private Space space = ann.synced("s");

    @AfterEach
    void close() {
        devices.close();
    }

    private void refused(Runnable change) {
        assertThrows(CompletionException.class, space.sync().confirm(change)::join);
        done(space.sync().synced());
    }

    private void type(String keys) {
        keys.chars().forEach(key -> refused(() -> space.text("report").append(Character.toString(key))));
    }

    private List<String> texts() {
        return space.sync().setAside().stream()
                .map(ConsecutiveRefusalsTest::textOf)
                .toList();
    }

    private static String textOf(SetAsideWork work) {
        return work.read().text("report").toString();
    }

    private SetAsideWork onlyPiece() {
        assertEquals(1, space.sync().setAside().size());
        return space.sync().setAside().get(0);
    }

    @Test
    void aSentenceThatIsTypedOnlineIsASentenceAlsoAcrossARestart() {
        type("The pipe ");
        ann.spaces().close();
        Device again = devices.device(() -> "ann", new Cable(server.endpoint()), ann.store());
        space = again.synced("s");
        again.goOffline("s");
        space.text("report").append("not ");
        space.text("report").insert(0, "is ");
        again.goOnline();
        until(() -> space.text("report").length() == 0);
        type("safe");

        assertEquals(List.of("The pipe is not safe"), texts());
        until(() -> space.sync().report().setAside() == 1);
        until(() -> again.spaces().sync().report().setAside() == 1);
    }

    @Test
    void discardingKeepsWhatWasRefusedAfterTheListing() {
        type("ab");
        SetAsideWork earlier = onlyPiece();
        type("cd");
        SetAsideWork later = onlyPiece();

        assertEquals("ab", textOf(earlier));
        earlier.discard();
        assertThrows(IllegalStateException.class, earlier::read);
        assertEquals("cd", textOf(later));
        type("e");
        assertEquals(List.of("cde"), texts());
    }

    @Test
    void aSlowListenerHearsThatAPieceHasGrown() {
        type("a");
        until(() -> space.sync().status().state() == SyncStatus.State.STORED);
        List<String> shown = new CopyOnWriteArrayList<>();
        CompletableFuture<Void> typed = new CompletableFuture<>();
        space.sync().onReport(report -> {
            shown.addAll(texts());
            done(typed);
        });
        until(() -> shown.contains("a"));
        type("b");
        until(() -> space.sync().status().state() == SyncStatus.State.STORED);
        typed.complete(null);

        until(() -> shown.contains("ab"));
    }

    @Test
    void anotherMessageEndsThePieceForGood() {
        for (String word : List.of("ab", "cd", "ab")) {
            message = word;
            type(word);
        }
        assertEquals(List.of("ab", "cd", "ab"), texts());

        space.sync().setAside().get(1).discard();
        assertEquals(List.of("ab", "ab"), texts());
    }

    @Test
    void laterChangesFollowTheEarlierOnes() {
        refused(() -> space.removeWinsSet("tags").remove("urgent"));
        for (int round : List.of(1, 2, 3)) {
            refused(() -> space.update(all -> {
                all.counter("hours").increment(round);
                all.movableList("steps").add(round);
                all.richText("remark").insert(0, "" + round);
                all.multiValueRegister("price").assign(round);
                all.removeWinsSet("tags").add("urgent");
            }));
        }

        ReplicaObjects work = onlyPiece().read();
        assertEquals(6, work.counter("hours").value());
        assertEquals(List.of(1, 2, 3), work.movableList("steps").snapshot());
        assertEquals("123", work.richText("remark").toString());
        assertEquals(List.of(3), List.copyOf(work.multiValueRegister("price").values()));
        assertEquals(Set.of("urgent"), work.removeWinsSet("tags").elements());
    }

    @Test
    void editsOfOneItemShowTogether() {
        Space office = server.space("s");
        done(office.confirm(() -> office.document("house").write(house("dry", "even"))));
        done(space.sync().synced());
        refused(() -> space.document("house").write(house("damp", "even")));
        refused(() -> space.document("house").write(house("dry", "cracked")));

        assertEquals(
                house("damp", "cracked"), onlyPiece().read().document("house").read(House.class));
    }

    private static House house(String wall, String floor) {
        return new House(List.of(new Room("hall", wall, floor)));
    }
}
