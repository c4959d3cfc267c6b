// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.crdt4j.faults.Line.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The connection of a device ends with the login of its handshake, if the authenticator relies on that. The time is virtual. */
final class HandshakeLoginTest {

    private final Devices devices = new Devices();
    private final Server process = devices.server(new MemoryStore());
    private volatile Instant now = Instant.now();
    private Server server;

    @AfterEach
    void close() {
        server.endpoint().close();
        devices.close();
    }

    /** Connects a device whose handshakes have a principal, a header, a cookie, and a fresh token of five minutes. */
    private Device connect(Authenticator<String> users) {
        SpaceEndpoint endpoint = SpaceEndpoint.builder(process.process().spaces(), users, (user, space) -> Access.WRITE)
                .clock(() -> now)
                .build();
        server = new Server(process.process(), endpoint);
        Cable cable = new Cable((plain, connection) -> {
            String claims = "{\"exp\":" + (now.getEpochSecond() + 300) + "}";
            String token =
                    "e30." + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(UTF_8)) + ".";
            Map<String, String> headers =
                    Map.of("Authorization", "Bearer " + token, "User", "ann", "Cookie", "user=ann");
            return endpoint.open(Handshake.of("/", headers, () -> "ann"), connection);
        });
        Device ann = devices.device(() -> "ann", cable, new MemoryStore());
        ann.synced("list");
        return ann;
    }

    private Set<Object> stored() {
        return server.space("list").set("items").snapshot();
    }

    @ParameterizedTest
    @ValueSource(strings = {"principal", "header", "cookie"})
    void deviceComesAgainAtTheExpiry_withoutALoginByItsUser_andLosesNothing(String place) {
        Device ann = connect((token, handshake) -> switch (place) {
            case "principal" -> handshake.principal().map(user -> user.getName());
            case "header" -> handshake.header("User");
            default -> handshake.cookie("user");
        });
        now = now.plusSeconds(298);
        ann.space("list").set("items").add("milk");
        ann.synced("list");

        now = now.plusSeconds(8); // without a tick, as if the timer were late
        ann.space("list").set("items").add("tea");
        ann.await("list", State.OFFLINE);
        assertEquals(Set.of("milk"), stored());
        assertFalse(ann.spaces().sync().report().hasReason(SyncReason.Kind.LOGIN_NEEDED));

        until(() -> {
            ann.cable().fire(delay -> delay.compareTo(Duration.ofSeconds(1)) < 0);
            return ann.cable().connections.get() > 1;
        });
        ann.synced("list");
        assertEquals(Set.of("milk", "tea"), stored());
        assertEquals(2, ann.cable().connections.get());
        assertEquals(0, server.endpoint().refusals().get(SyncReason.Kind.LOGIN_NEEDED));
    }

    @Test
    void clockThatIsSetBack_doesNotExtendTheLogin() {
        Device ann = connect((token, handshake) -> handshake.header("User"));
        now = now.minus(Duration.ofDays(1));
        server.tick(Duration.ofSeconds(306));
        ann.await("list", State.OFFLINE);
    }

    @Test
    void authenticatorThatChecksTheToken_keepsItsConnection() {
        Device ann = connect((token, handshake) -> Optional.of(token));
        now = now.plus(Duration.ofHours(1));
        server.tick(Duration.ofMinutes(16));
        ann.space("list").set("items").add("milk");
        ann.synced("list");
        assertEquals(1, ann.cable().connections.get());
    }
}
