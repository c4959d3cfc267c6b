// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import java.security.GeneralSecurityException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class TlsTransportTest extends TransportContract {

    @Override
    Transport transport() {
        try {
            Authority authority = new Authority("test");
            return new TlsTransport(authority.context(authority.issue("both ends")));
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    /* The gate checks this on plain TCP. */
    @Test
    @Tag("long")
    @Override
    void writer_waitsForASlowReader() throws Exception {
        super.writer_waitsForASlowReader();
    }
}
