// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class InMemoryTransportTest extends TransportContract {

    @Override
    Transport transport() {
        return new InMemoryNetwork(new Random(1)).transport();
    }

    @Test
    void lostWrites_areTheSameForTheSameSeed() throws Exception {
        String first = survivors(5);
        assertEquals(first, survivors(5));
        assertTrue(first.length() > 50 && first.length() < 150, () -> first.length() + " of 200 arrived");
    }

    private static String survivors(long seed) throws Exception {
        InMemoryNetwork network = new InMemoryNetwork(new Random(seed));
        network.lose(0.5);
        try (Transport.Endpoint door = network.transport().bind(PeerAddress.parse("x:0"));
                Transport.Connection near = network.transport().connect(door.address(), Duration.ofMinutes(2));
                Transport.Connection far = door.accept()) {
            for (int i = 0; i < 200; i++) {
                near.write(new byte[] {(byte) i}, 0, 1);
            }
            near.finish();
            StringBuilder arrived = new StringBuilder();
            byte[] buffer = new byte[1];
            while (far.read(buffer) > 0) {
                arrived.append((char) (buffer[0] & 0xFF));
            }
            return arrived.toString();
        }
    }

    @Test
    void networks_areWorldsApart() throws IOException {
        PeerAddress address = PeerAddress.parse("x:7");
        try (Transport.Endpoint door =
                new InMemoryNetwork(new Random(1)).transport().bind(address)) {
            Transport other = new InMemoryNetwork(new Random(1)).transport();
            assertThrows(IOException.class, () -> other.connect(door.address(), Duration.ofSeconds(1)));
        }
    }

    @Test
    void cut_breaksOnlyTheConnectionsThatCrossIt_untilItIsHealed() throws IOException {
        InMemoryNetwork network = new InMemoryNetwork(new Random(1));
        Duration timeout = Duration.ofMinutes(2);
        Transport eu = network.transport();
        Transport asia = network.transport();
        try (Transport.Endpoint atEu = eu.bind(PeerAddress.parse("eu:1"));
                Transport.Endpoint atUs = network.transport().bind(PeerAddress.parse("us:1"));
                Transport.Endpoint atAsia = asia.bind(PeerAddress.parse("asia:1"));
                Transport.Connection within = eu.connect(atUs.address(), timeout);
                Transport.Connection across = eu.connect(atAsia.address(), timeout)) {
            network.cutOff(atEu.address(), atUs.address());

            within.write(new byte[1], 0, 1);
            assertEquals(1, atUs.accept().read(new byte[1]));
            assertThrows(IOException.class, () -> across.write(new byte[1], 0, 1));
            assertThrows(IOException.class, () -> atAsia.accept().read(new byte[1]));
            assertThrows(NoRouteToHostException.class, () -> eu.connect(atAsia.address(), timeout));
            assertThrows(NoRouteToHostException.class, () -> asia.connect(atEu.address(), timeout));

            network.heal(atEu.address());
            asia.connect(atEu.address(), timeout).close();
            assertThrows(IOException.class, () -> within.write(new byte[1], 0, 1));
            network.healAll();
            eu.connect(atUs.address(), timeout).close();
        }
    }

    @Test
    void nodesThatShareATransport_cannotBeCutOff() throws IOException {
        InMemoryNetwork network = new InMemoryNetwork(new Random(1));
        Transport shared = network.transport();
        try (Transport.Endpoint eu = shared.bind(PeerAddress.parse("eu:1"))) {
            try (Transport.Endpoint us = shared.bind(PeerAddress.parse("us:1"))) {
                assertThrows(IllegalStateException.class, () -> network.cutOff(us.address()));
            }
            network.cutOff(eu.address());
            assertThrows(IllegalStateException.class, () -> shared.bind(PeerAddress.parse("asia:1")));
        }
    }

    @Test
    void impossibleShare_isRefused() {
        InMemoryNetwork network = new InMemoryNetwork(new Random(1));
        assertThrows(IllegalArgumentException.class, () -> network.lose(1.1));
        assertThrows(IllegalArgumentException.class, () -> network.lose(Double.NaN));
    }
}
