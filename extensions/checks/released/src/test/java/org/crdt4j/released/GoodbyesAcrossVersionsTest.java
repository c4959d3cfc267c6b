// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client reports the same kind and sentence for a goodbye, whether it or its server has the last release. */
@Tag("slow")
final class GoodbyesAcrossVersionsTest {

    private static AnyGoodbyes start(boolean isOfToday) {
        return isOfToday
                ? new GoodbyesProgram()
                : ReleasedVersion.last().start(AnyGoodbyes.class, GoodbyesProgram.class);
    }

    @ParameterizedTest(name = "server of today: {0}, client of today: {1}")
    @CsvSource({"true, false", "false, true", "true, true"})
    void goodbye_hasItsKind_beforeAndAfterTheLogin(boolean isServerOfToday, boolean isClientOfToday) {
        try (AnyGoodbyes server = start(isServerOfToday);
                AnyGoodbyes client = start(isClientOfToday)) {
            client.connect(server.serve(), AnyGoodbyes.WRONG);
            Waiting.untilEqual("LOGIN_NEEDED: the server does not accept the token", client::report);

            client.logIn(AnyGoodbyes.FAILING);
            Waiting.untilEqual("SERVER_CANNOT_STORE: the server has failed", client::report);

            client.logIn("ann");
            Waiting.untilEqual("STORED", client::report);

            server.closeEndpoint();
            Waiting.untilEqual("NO_NETWORK: the server is closing", client::report);
        }
    }
}
