// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Devices make and miss more operations than an operation-based counter keeps. */
@Tag("slow")
final class BusyCountersTest {

    private final Devices devices = new Devices();
    private final Server server = devices.server(
            new MemoryStore(),
            settings -> settings,
            endpoint -> endpoint.rule((user, upload) ->
                    upload.names().contains("forbidden") ? Verdict.refuse("it is forbidden") : Verdict.accept()));
    private final Device ann = devices.device("ann", server);
    private final Device bob = devices.device("bob", server);

    @AfterEach
    void close() {
        devices.close();
    }

    private static void like(ReplicaObjects post, int times) {
        for (int made = 0; made < times; made++) {
            post.operations("likes", OpPnCounter.type()).update(OpPnCounter::increment);
        }
    }

    private static long likes(ReplicaObjects post) {
        return post.operations("likes", OpPnCounter.type()).read(OpPnCounter::value);
    }

    private static void send(Device device, int times) {
        Space post = device.synced("post");
        Processes.done(post.sync().confirm(() -> like(post, times)));
    }

    private void assertEverywhere(long expected, Device returned) {
        assertEquals(expected, likes(returned.synced("post")));
        assertEquals(expected, likes(server.space("post")));
        Line.until(() -> likes(ann.space("post")) == expected);
    }

    @ParameterizedTest
    @ValueSource(ints = {33, 600})
    void deviceThatWasOffline_sendsAndGetsEveryIncrement(int missed) {
        send(bob, 1);
        bob.goOffline("post");
        like(bob.space("post"), missed);
        send(ann, missed);
        bob.goOnline();

        send(bob, 1);
        assertEverywhere(2L * missed + 2, bob);
    }

    @Test
    void refusalAfterARestart_takesOnlyTheRefusedIncrements() {
        send(bob, 1);
        bob.goOffline("post");
        Space post = bob.space("post");
        Processes.stored(post, () -> {
            like(post, 100);
            post.update(tx -> {
                like(tx, 40);
                tx.set("forbidden").add("x");
            });
            like(post, 100);
        });
        bob.spaces().close();
        send(ann, 600);
        Device restarted = devices.device(() -> "bob", new Cable(server.endpoint()), bob.store());

        assertEverywhere(801, restarted);
        assertEquals(40, likes(restarted.space("post").sync().setAside().get(0).read()));
    }
}
