// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.crdt4j.jdbc.Database;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Processes of the last release and of today's version hear each message of the others once. */
@Tag("slow")
@ParameterizedClass
@MethodSource("releases")
final class SignalsAcrossVersionsTest extends DatabaseOfServers {
    private final List<AnySignaller> servers = new ArrayList<>();

    static Stream<Arguments> releases() {
        return Stream.of(Arguments.of(ReleasedVersion.last(), Database.POSTGRESQL));
    }

    @AfterEach
    void closeAll() {
        servers.forEach(AnySignaller::close);
    }

    private AnySignaller start(boolean isOfToday) {
        AnySignaller server =
                isOfToday ? new SignallerProgram() : release.start(AnySignaller.class, SignallerProgram.class);
        server.open(database);
        servers.add(server);
        return server;
    }

    /* The long signal goes in several pieces. */
    private void assertAllHearEachOther() {
        List<String> expected = new ArrayList<>();
        for (AnySignaller sender : servers) {
            String name = "of " + expected.size();
            sender.signal(name.repeat(3_000));
            expected.add(name.repeat(3_000));
            awaitAtAll(expected);
            sender.change(name);
            expected.add(name);
            awaitAtAll(expected);
        }
    }

    private void awaitAtAll(List<String> expected) {
        servers.forEach(server -> Waiting.untilEqual(expected, server::heard));
    }

    @Test
    @Tag("long")
    void releaseThatRunsFirst_hearsAndIsHeard() {
        start(false);
        start(true);
        start(true);

        assertAllHearEachOther();
    }

    @Test
    void releaseThatStartsLater_hearsAndIsHeardAtOnce() {
        start(true);
        start(true);
        start(false);

        assertAllHearEachOther();
    }
}
