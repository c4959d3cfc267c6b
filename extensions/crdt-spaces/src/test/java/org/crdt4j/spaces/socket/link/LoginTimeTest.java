// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.Principal;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.LongStream;
import org.crdt4j.spaces.socket.Handshake;
import org.junit.jupiter.api.Test;

/** How long each kind of login lasts on a socket. */
final class LoginTimeTest {

    private static final Instant NOW = Instant.ofEpochSecond(1_000_000);

    /** Has the form of a token of Spring Security. */
    public record Token(Instant getExpiresAt) {}

    /** Has the form of a user of Spring Security's resource server. */
    public record User(String getName, Token getToken) implements Principal {}

    private static Handshake ofSpring(Instant expiry) {
        return Handshake.of("/", Map.of(), new User("ann", new Token(expiry)));
    }

    private static String jwt(String claims) {
        return "e30." + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(UTF_8)) + ".c2ln";
    }

    private static Handshake withHeader(String authorization) {
        return Handshake.of("/", Map.of("Authorization", authorization), () -> "ann");
    }

    private static void assertLasts(long leastSeconds, long mostSeconds, Handshake handshake) {
        LongSummaryStatistics millis = LongStream.range(0, 20)
                .map(unused -> LoginTime.left(handshake, NOW).toMillis())
                .summaryStatistics();
        assertTrue(millis.getMin() >= leastSeconds * 1_000 && millis.getMax() <= mostSeconds * 1_000, millis::toString);
        assertTrue(millis.getMin() < millis.getMax(), "the times are spread");
    }

    private static void assertLastsLongest(Handshake handshake) {
        assertLasts(12 * 60, 15 * 60, handshake);
    }

    @Test
    void token_lastsUntilItsExpiry_and15MinutesAtMost() {
        assertLasts(300, 305, ofSpring(NOW.plusSeconds(300)));
        assertLastsLongest(ofSpring(NOW.plusSeconds(899)));
        assertLastsLongest(ofSpring(Instant.MAX));
    }

    @Test
    void expiredToken_lastsUntilTheUsualToleranceIsOver_andThenAMinuteEachTime() {
        assertLasts(60, 65, ofSpring(NOW));
        assertLasts(10, 15, ofSpring(NOW.minusSeconds(50)));
        assertLasts(60, 65, ofSpring(NOW.minusSeconds(60)));
        assertLasts(60, 65, ofSpring(Instant.MIN));
    }

    @Test
    void jwtThatAnotherFilterOrAProxyHasChecked_lastsUntilItsExpiry() {
        String token = jwt("{\"name\":\"a \\\"exp\\\":1} {\",\"plan\":{\"exp\":2}, \"exp\" : 1000100.5 }");
        assertLasts(100, 105, withHeader("Bearer " + token));
        assertLasts(100, 105, withHeader("bearer " + token));
        assertLasts(100, 105, Handshake.of("/notes?access_token=" + token, Map.of(), null));
    }

    @Test
    void loginWithoutAKnownExpiry_lasts15MinutesAtMost() {
        assertLastsLongest(Handshake.of("/", Map.of(), null));
        assertLastsLongest(ofSpring(null));
        assertLastsLongest(Handshake.of("/", Map.of(), new User("ann", null)));
        for (String header : List.of("Basic YW5uOnB3", "Bearer opaque", "Bearer a.b.c", "")) {
            assertLastsLongest(withHeader(header));
        }
        for (String claims : List.of(
                "{}",
                "{\"exp\":\"soon\"}",
                "{\"exp\":1e9}",
                "{\"exp\":" + "9".repeat(30) + "}",
                "\"\\".repeat(20_000))) {
            assertLastsLongest(withHeader("Bearer " + jwt(claims)));
        }
    }
}
