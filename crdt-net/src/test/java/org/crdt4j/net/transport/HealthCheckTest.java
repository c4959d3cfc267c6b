// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A connection that ends before its first byte is a health check, and is not refused. */
final class HealthCheckTest {

    @Test
    void withTls() throws Exception {
        Authority authority = new Authority("cluster");
        assertEndsWithoutRefusal(new TlsTransport(authority.context(authority.issue("eu"))));
    }

    @Test
    void withASecret() throws Exception {
        byte[] secret = new byte[32];
        new Random(1).nextBytes(secret);
        assertEndsWithoutRefusal(new SecretTransport(KeyRing.of(secret)));
    }

    private static void assertEndsWithoutRefusal(Transport transport) throws IOException {
        try (Transport.Endpoint endpoint = transport.bind(PeerAddress.parse("127.0.0.1:0"));
                Transport.Connection check =
                        TcpTransport.loopback().connect(endpoint.address(), Duration.ofMinutes(2));
                Transport.Connection accepted = endpoint.accept()) {
            check.finish();
            assertThrows(EOFException.class, () -> accepted.authenticate(new byte[0]));
        }
    }
}
