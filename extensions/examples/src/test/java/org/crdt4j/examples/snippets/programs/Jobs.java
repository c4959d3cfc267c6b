// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.Optional;
import org.crdt4j.document.OrElse;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.Authenticator;
import org.crdt4j.testkit.spaces.TestClient;
import org.crdt4j.testkit.spaces.TestServer;

public class Jobs {
    public record Job(@OrElse("") String note, long price, boolean done) {}

    static SpaceEndpoint endpoint(Spaces spaces) {
        Authenticator<String> users = (token, handshake) -> Optional.of(token); // believes every token
        return SpaceEndpoint.builder(spaces, users, (user, space) -> Access.WRITE)
                .build();
    }

    public static void main(String[] arguments) {
        try (TestServer server = TestServer.builder().endpoint(Jobs::endpoint).start()) {
            Space office = server.space("job/1");
            office.confirm(() -> office.document("job").write(new Job("", 100, false)))
                    .join();

            TestClient ann = server.client("ann");
            ann.sync("job/1")
                    .document("job")
                    .updateOrCreate(Job.class, it -> new Job("Roof is fine", it.price(), true));
            ann.sync("job/1"); // waits until the server has the change

            Job job = server.client("bob").sync("job/1").document("job").read(Job.class);
            System.out.println(job); // prints Job[note=Roof is fine, price=100, done=true]
        }
    }
}
