// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicatedMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The logout of the page on expiry, and the two simpler ones that the page warns of. */
final class LogoutTest {

    private static final Optional<String> ANN = Optional.of("ann");

    private Instant time = Instant.parse("2026-01-01T00:00:00Z");
    private final Replica east = open(builder(1));
    private final Replica west = open(builder(2));

    // snippet: logout
    Replica open(ReplicaBuilder builder) {
        return builder.timeToLive("session/", Duration.ofMinutes(30))
                .timeToLive("ended/", Duration.ofDays(7))
                .open();
    }

    void logOut(Replica shop, String id) {
        shop.flag("ended/" + id).enable(); // even if this replica has no such session
        shop.map("session/" + id).delete();
    }

    Optional<String> userOfRequest(Replica shop, String id, Instant now) {
        ReplicatedMap<String, String> session = shop.map("session/" + id);
        Optional<String> user = session.get("user");
        if (user.isEmpty() || shop.flag("ended/" + id).isEnabled()) {
            return Optional.empty();
        }
        session.put("seen", now.toString()); // renews the time to live
        return user;
    }
    // end

    private ReplicaBuilder builder(int number) {
        return Replica.builder("shop-" + number)
                .random(new Random(number))
                .time(() -> time)
                .ticker(() -> time.toEpochMilli() * 1_000_000);
    }

    @AfterEach
    void close() {
        east.close();
        west.close();
    }

    private void pass(Duration duration) {
        time = time.plus(duration);
        east.expire();
        west.expire();
    }

    private void sync() {
        for (int round = 0; round < 2; round++) {
            east.deltasSince(west.version()).forEach(west::receive);
            west.deltasSince(east.version()).forEach(east::receive);
        }
    }

    private void expireInTheEastWhileTheWestIsCutOff() {
        east.map("session/7").put("user", "ann");
        sync();
        pass(Duration.ofMinutes(28));
        assertEquals(ANN, userOfRequest(west, "7", time));
        pass(Duration.ofMinutes(3));
        assertEquals(Set.of(), east.names());
    }

    private void assertLoggedOut() {
        sync();
        assertEquals(Optional.empty(), userOfRequest(east, "7", time));
        assertEquals(Optional.empty(), userOfRequest(west, "7", time));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40, 1_440})
    void logout_holdsAfterAPartition_andAfterItsFlagHasExpired(int minutesApart) {
        expireInTheEastWhileTheWestIsCutOff();
        logOut(east, "7");
        logOut(east, "7");
        for (int minute = 0; minute < minutesApart; minute += 20) {
            pass(Duration.ofMinutes(20));
            assertEquals(ANN, userOfRequest(west, "7", time), "the west cannot know of the logout yet");
        }
        assertLoggedOut();
        assertEquals(Set.of("ended/7", "session/7"), east.names());

        for (int request = 0; request < 2; request++) {
            pass(Duration.ofMinutes(20));
            assertLoggedOut();
        }
        assertEquals(Set.of("ended/7"), west.names());

        pass(Duration.ofDays(7));
        assertLoggedOut();
        assertEquals(Set.of(), west.names());
    }

    @Test
    void logoutAtAReplicaThatLacksTheLogin_holds() {
        west.map("session/7").put("user", "ann");
        logOut(east, "7");
        assertLoggedOut();
    }

    @Test
    void sessionThatIsOnlyDeleted_comesBack() {
        expireInTheEastWhileTheWestIsCutOff();
        east.map("session/7").delete();
        sync();
        assertEquals(ANN, userOfRequest(east, "7", time));
    }

    @Test
    void removedEntryOfAnExpiringMap_comesBackWithALaterRenewal() {
        east.expiringMap("sessions").put("7", "ann", Duration.ofMinutes(30));
        sync();
        east.expiringMap("sessions").remove("7");
        pass(Duration.ofMillis(1));
        assertFalse(east.expiringMap("sessions").get("7").isPresent());
        assertTrue(west.expiringMap("sessions").renew("7"));
        sync();
        assertTrue(east.expiringMap("sessions").get("7").isPresent());
    }
}
