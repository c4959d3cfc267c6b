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
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.spaces.socket.link.QueuedSession;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The connection of a device ends with the login of its handshake, if the authenticator relies on that. The time is virtual. */
final class HandshakeLoginTest {

    private static final String PICTURE = "picture ".repeat(10_000);

    private final Devices devices = new Devices();
    private final Server process = devices.server(new MemoryStore());
    private volatile Access access = Access.WRITE;
    private volatile Instant now = Instant.now();
    private Server server;
    private volatile Uplink uplink;

    /** Lets a large message begin to arrive, and holds it back with all later ones. */
    private static final class Uplink implements SocketSession {
        final QueuedSession session;
        final Queue<byte[]> held = new ConcurrentLinkedQueue<>();

        Uplink(QueuedSession session) {
            this.session = session;
        }

        @Override
        public int maxMessageBytes() {
            return session.maxMessageBytes();
        }

        @Override
        public synchronized void receive(byte[] message) {
            if (!held.isEmpty()) {
                held.add(message);
            } else if (message.length > PICTURE.length()) {
                session.messageBegins();
                held.add(message);
            } else {
                session.receive(message);
            }
        }

        synchronized void finish() {
            while (!held.isEmpty()) {
                session.receive(held.remove());
            }
        }

        @Override
        public void closed() {
            session.closed();
        }
    }

    @AfterEach
    void close() {
        server.endpoint().close();
        devices.close();
    }

    /** Connects a device whose handshakes have a principal, a header, a cookie, and a fresh token of five minutes. */
    private Device connect(Authenticator<String> users) {
        SpaceEndpoint endpoint = SpaceEndpoint.builder(process.process().spaces(), users, (user, space) -> access)
                .clock(() -> now)
                .build();
        server = new Server(process.process(), endpoint);
        Cable cable = new Cable((plain, connection) -> {
            String claims = "{\"exp\":" + (now.getEpochSecond() + 300) + "}";
            String token =
                    "e30." + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(UTF_8)) + ".";
            Map<String, String> headers =
                    Map.of("Authorization", "Bearer " + token, "User", "ann", "Cookie", "user=ann");
            uplink = new Uplink((QueuedSession) endpoint.open(Handshake.of("/", headers, () -> "ann"), connection));
            return uplink;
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

        reconnect(ann);
        assertEquals(Set.of("milk", "tea"), stored());
        assertEquals(2, ann.cable().connections.get());
        assertEquals(0, server.endpoint().refusals().get(SyncReason.Kind.LOGIN_NEEDED));
    }

    private static void reconnect(Device device) {
        until(() -> {
            device.cable().fire(delay -> delay.compareTo(Duration.ofSeconds(1)) < 0);
            return device.cable().connections.get() > 1;
        });
        device.synced("list");
    }

    /** Returns a device whose upload is still arriving five minutes after the expiry. */
    private Device uploadPastTheExpiry() {
        Device ann = connect((token, handshake) -> handshake.header("User"));
        ann.space("list").set("items").add(PICTURE);
        until(() -> !uplink.held.isEmpty());
        now = now.plus(Duration.ofMinutes(10));
        ann.cable().frames.clear();
        server.tick(Duration.ofSeconds(16));
        until(() -> ann.cable().frames.stream().anyMatch(Frame.Time.class::isInstance));
        return ann;
    }

    private void finishUpload(Device device) {
        uplink.finish();
        until(() -> {
            server.endpoint().tick();
            return device.cable().frames.stream().anyMatch(Frame.Bye.class::isInstance);
        });
    }

    @Test
    void uploadThatOutlastsTheLogin_isStoredAndConfirmed_butNoLaterOne() {
        Device ann = uploadPastTheExpiry();
        ann.space("list").set("items").add("tea");
        finishUpload(ann);
        assertEquals(Set.of(PICTURE), stored());
        assertEquals(
                1,
                ann.cable().frames.stream()
                        .filter(Frame.State.class::isInstance)
                        .count());
        reconnect(ann);
        assertEquals(Set.of(PICTURE, "tea"), stored());
    }

    @Test
    void uploadThatOutlastsTheLogin_getsNoChangesOfOthers_andIsNotRepeated() {
        Device ann = uploadPastTheExpiry();
        server.space("list").set("items").add("secret");
        finishUpload(ann);
        ann.await("list", State.OFFLINE);
        assertEquals(Set.of(PICTURE), ann.space("list").set("items").snapshot());
        reconnect(ann); // a second upload would be held back
        assertEquals(Set.of(PICTURE, "secret"), stored());
        assertEquals(stored(), ann.space("list").set("items").snapshot());
    }

    @Test
    void uploadThatOutlastsTheLogin_isNotStoredAfterARevocation() {
        Device ann = uploadPastTheExpiry();
        access = Access.NONE;
        finishUpload(ann);
        assertEquals(Set.of(), stored());
    }

    @Test
    void uploadThatOutlastsTheLogin_ends15MinutesAfterTheOpening() {
        Device ann = uploadPastTheExpiry();
        now = now.plusSeconds(301);
        server.endpoint().tick();
        ann.await("list", State.OFFLINE);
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
