// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.crdt4j.codec.Limits;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows each upgrade step that changes a setting, on data that an earlier release has stored. */
@Tag("slow")
final class UpgradeStepsTest {
    private static final int CARRIED_BYTES = 256 << 10;

    static List<ReleasedVersion> releases() {
        return ReleasedVersion.live(ReleasedVersion.V0_10_0);
    }

    @ParameterizedTest
    @MethodSource("releases")
    @SuppressWarnings("unchecked") // the class of an interface has no type arguments
    void lowerLimitForMessages_opensTheStorage_andFitsASmallTransport(ReleasedVersion release, @TempDir Path folder) {
        Function<Path, Map<String, Object>> program = release.start(Function.class, LargeObjectsProgram.class);
        Map<String, Object> stored = program.apply(folder.resolve("old"));
        Limits lower = Limits.defaults().withMaxMessageBytes(CARRIED_BYTES);

        for (int start = 0; start < 2; start++) {
            try (Replica upgraded = LargeObjectsProgram.open(folder.resolve("old"), lower);
                    Replica added = LargeObjectsProgram.open(folder.resolve("new-" + start), lower)) {
                assertEquals(stored, LargeObjectsProgram.values(upgraded));
                exchange(added, upgraded);
                assertEquals(stored, LargeObjectsProgram.values(added));
                upgraded.checkpoint();
            }
        }
    }

    private static void exchange(Replica client, Replica server) {
        Deque<byte[]> requests = new ArrayDeque<>(List.of(client.digest()));
        while (!requests.isEmpty()) {
            server.receive(carried(requests.remove()))
                    .replies()
                    .forEachRemaining(
                            reply -> client.receive(carried(reply)).replies().forEachRemaining(requests::add));
        }
    }

    private static byte[] carried(byte[] message) {
        assertTrue(message.length <= CARRIED_BYTES, "a message has " + message.length + " bytes");
        return message;
    }
}
