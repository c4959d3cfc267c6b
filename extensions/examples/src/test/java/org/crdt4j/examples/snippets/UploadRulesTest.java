// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.Authenticator;
import org.crdt4j.spaces.sync.SetAsideWork;
import org.crdt4j.spaces.sync.Upload;
import org.crdt4j.spaces.sync.UploadRule;
import org.crdt4j.spaces.sync.Verdict;
import org.crdt4j.testkit.spaces.TestClient;
import org.crdt4j.testkit.spaces.TestServer;
import org.junit.jupiter.api.Test;

/** The code of the page on rules for uploads. */
final class UploadRulesTest {

    record Job(String title, long price) {}

    private static SpaceEndpoint endpoint(Spaces spaces) {
        Authenticator<String> users = (token, handshake) -> Optional.of(token);
        return SpaceEndpoint.builder(spaces, users, (user, space) -> Access.WRITE)
                .rule(UploadRule.documents("job/", Job.class))
                .rule(UploadRule.readOnly("job/", Job.class, "price"))
                .rule((user, upload) -> notAfterApproval(user, upload))
                .build();
    }

    // snippet: rule-own
    static Verdict notAfterApproval(String user, Upload upload) {
        if (upload.before().flag("approved").isEnabled()) {
            return Verdict.refuse("the job is approved, so " + user + " cannot change it");
        }
        return upload.names().contains("approved") ? Verdict.refuse("only the office approves") : Verdict.accept();
    }
    // end

    @Test
    void aRefusedPriceIsSetAside_andTheTitleIsStored() throws Exception {
        try (TestServer server =
                TestServer.builder().endpoint(UploadRulesTest::endpoint).start()) {
            Space office = server.space("roof");
            office.confirm(() -> office.document("job/1").write(new Job("Roof", 100)))
                    .get();
            TestClient ann = server.client("ann");
            Space space = ann.sync("roof");

            var job = space.document("job/1");
            job.update(it -> it.at("price").assign(1L));
            job.update(it -> it.at("title").assign("Fix the roof"));
            space.sync().synced().get();

            Job now = job.read(Job.class); // the price of the server, and the new title
            SetAsideWork work = space.sync().setAside().get(0);
            String why = work.reason().message(); // clients cannot change 'price' of 'job/1'
            Object wanted = work.read().document("job/1").toMap().get("price"); // 1

            assertEquals(new Job("Fix the roof", 100), now);
            assertEquals(now, office.document("job/1").read(Job.class));
            assertEquals("clients cannot change 'price' of 'job/1'", why);
            assertEquals(1L, wanted);

            office.flag("approved").enable();
            job.update(it -> it.at("title").assign("Too late"));
            assertEquals(now, ann.sync("roof").document("job/1").read(Job.class));
        }
    }
}
