// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SetAsideWork;
import org.crdt4j.testkit.spaces.TestClient;
import org.crdt4j.testkit.spaces.TestServer;

public class UnsentNote {
    public static void main(String[] arguments) {
        AtomicReference<Access> access = new AtomicReference<>(Access.WRITE);
        try (TestServer server =
                TestServer.builder().access((user, space) -> access.get()).start()) {
            Space office = server.space("job/1");
            office.confirm(() -> office.register("title").assign("Roof")).join();
            TestClient ann = server.client("ann");
            Space job = ann.sync("job/1");

            ann.goOffline();
            var sent = job.sync().confirm(() -> job.set("notes").add("Tile is broken"));
            access.set(Access.NONE); // the office takes the job away from Ann
            ann.goOnline();
            sent.exceptionally(refusal -> null).join();

            // snippet: set-aside-first
            for (SetAsideWork work : ann.spaces().sync().setAside()) {
                IO.println(work.space() + " " + work.reason().kind()); // prints job/1 NO_ACCESS
                IO.println(work.read().set("notes").elements()); // prints [Tile is broken]
            }
            // end
        }
    }
}
