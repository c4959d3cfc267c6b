// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TcpTransportTest extends TransportContract {

    @Override
    Transport transport() {
        return TcpTransport.loopback();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0:0", "192.0.2.1:7400", "[::]:0", "[2001:db8::1]:7400"})
    void plainTextBeyondLoopback_isRefusedUnlessAskedFor(String text) {
        PeerAddress address = PeerAddress.parse(text);
        Transport careful = TcpTransport.loopback();
        IllegalStateException refusal = assertThrows(IllegalStateException.class, () -> careful.check(address));
        assertTrue(refusal.getMessage().contains("insecure()"), refusal.getMessage());
        assertThrows(IllegalStateException.class, () -> careful.bind(address));
        assertThrows(IllegalStateException.class, () -> careful.connect(address, Duration.ofSeconds(1)));
        assertDoesNotThrow(() -> TcpTransport.insecure().check(address));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:0", "127.8.8.8:1", "[::1]:7400", "localhost:80"})
    void loopback_isFine(String text) {
        assertDoesNotThrow(() -> TcpTransport.loopback().check(PeerAddress.parse(text)));
    }

    @Test
    @Tag("slow")
    void insecure_listensEverywhere() throws Exception {
        try (Transport.Endpoint door = TcpTransport.insecure().bind(PeerAddress.parse("0.0.0.0:0"));
                Transport.Connection near = TcpTransport.loopback()
                        .connect(new PeerAddress("127.0.0.1", door.address().port()), Duration.ofMinutes(2));
                Transport.Connection far = door.accept()) {
            near.write(new byte[] {1}, 0, 1);
            assertTrue(far.read(new byte[1]) == 1);
        }
    }

    /** A host with several addresses, where nothing listens on the first. macOS has no loopback addresses but these two. */
    @Test
    void hostWithSeveralAddresses_isReachedAtTheOneThatAnswers() throws Exception {
        TcpTransport transport = named("::1", "127.0.0.1");
        try (Transport.Endpoint door = TcpTransport.loopback().bind(PeerAddress.parse("127.0.0.1:0"))) {
            PeerAddress address = new PeerAddress("shops.test", door.address().port());
            try (Transport.Connection near = transport.connect(address, Duration.ofSeconds(30));
                    Transport.Connection far = door.accept()) {
                assertEquals(address, near.remote());
                assertEquals("127.0.0.1", far.remote().host());
            }
        }
    }

    @Test
    void name_isLookedUpToAllItsAddresses_whichCanBeDialed() throws Exception {
        TcpTransport transport = named("127.0.0.2", "::1", "127.0.0.2");
        List<PeerAddress> found = transport.lookUp(PeerAddress.parse("shops.test:7400"));
        assertEquals(
                List.of("shops.test/127.0.0.2:7400", "[shops.test/0:0:0:0:0:0:0:1]:7400"),
                found.stream().map(PeerAddress::toString).toList());
        try (Transport.Endpoint door = TcpTransport.loopback().bind(PeerAddress.parse("127.0.0.1:0"))) {
            PeerAddress one =
                    new PeerAddress("shops.test/127.0.0.1", door.address().port());
            TcpTransport.loopback().connect(one, Duration.ofSeconds(30)).close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:7400", "[::1]:7400", "shops.test/127.0.0.1:7400"})
    void numericAddress_isNotLookedUp(String text) throws Exception {
        PeerAddress address = PeerAddress.parse(text);
        assertEquals(List.of(address), named().lookUp(address));
    }

    @Test
    void addressesBeyondLoopback_areLeftOutOfAName() throws Exception {
        InetAddress[] found = {InetAddress.getByName("192.0.2.1"), InetAddress.getByName("127.0.0.2")};
        PeerAddress address = PeerAddress.parse("shops.test:7400");
        assertEquals(1, new TcpTransport(false, host -> found).lookUp(address).size());
        assertEquals(2, new TcpTransport(true, host -> found).lookUp(address).size());
    }

    @Test
    void extremeTimeouts_areThoseOfASocketThatComeClosest() {
        assertEquals(1, TcpTransport.millis(Duration.ofNanos(1)), "0 would mean to wait without end");
        assertEquals(1, TcpTransport.millis(Duration.ofSeconds(-1)));
        assertEquals(3000, TcpTransport.millis(Duration.ofSeconds(3)));
        assertEquals(Integer.MAX_VALUE, TcpTransport.millis(Duration.ofDays(30)));
        assertEquals(Integer.MAX_VALUE, TcpTransport.millis(Duration.ofSeconds(Long.MAX_VALUE)));
    }

    /** Creates a transport that resolves every host to these addresses. */
    private static TcpTransport named(String... addresses) throws Exception {
        InetAddress[] found = new InetAddress[addresses.length];
        for (int i = 0; i < found.length; i++) {
            found[i] = InetAddress.getByName(addresses[i]);
        }
        return new TcpTransport(false, host -> found);
    }
}
