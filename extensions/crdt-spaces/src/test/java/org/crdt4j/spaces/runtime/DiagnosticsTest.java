// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.crdt4j.testing.CapturedLog;
import org.crdt4j.threads.ThreadFailure;
import org.junit.jupiter.api.Test;

/** What the log says of failures. */
final class DiagnosticsTest {

    @Test
    void outage_isLogged_howeverManyOtherFailuresCameBefore() {
        Diagnostics diagnostics = new Diagnostics(new ThreadFailure("the test", "Run it again"));
        try (CapturedLog log = new CapturedLog("org.crdt4j.spaces")) {
            for (int poll = 0; poll < 300; poll++) {
                diagnostics.failed("the store cannot be polled now", new IllegalStateException());
            }
            diagnostics.commitFailed(new IllegalStateException());

            assertEquals(1, log.with("changes cannot be stored now").size());
            assertEquals(301, diagnostics.failures.get());
        }
    }
}
