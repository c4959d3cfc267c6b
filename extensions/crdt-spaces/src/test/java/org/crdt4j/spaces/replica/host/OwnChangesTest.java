// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The log says when work that is set aside cannot show exactly what its user has done. */
final class OwnChangesTest {

    record Badge(String name) {}

    private final Logger logger = Logger.getLogger("org.crdt4j.replica");
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord line) {
            warnings.add(new SimpleFormatter().formatMessage(line));
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void listen() {
        logger.addHandler(handler);
    }

    @AfterEach
    void stop() {
        logger.removeHandler(handler);
    }

    private static List<byte[]> changesOfANewerApp() {
        Codec codec = Codec.builder().register(Badge.class, 100).build();
        try (Replica newer = Replica.builder("newer").codec(codec).open()) {
            newer.growOnlySet("unreadable badges").add(new Badge("gold"));
            return new ArrayList<>(
                    ReplicaHost.of(newer).sending().upload(VersionVector.empty(), 1 << 20, 1 << 20, List::of));
        }
    }

    private void assertWarned(String problem) {
        assertTrue(
                warnings.stream().anyMatch(line -> line.contains("'unreadable badges' " + problem)),
                warnings::toString);
    }

    @Test
    void changesThatCannotBeDecodedAreKeptAndLogged() {
        List<byte[]> changes = changesOfANewerApp();
        try (Replica older = Replica.builder("older").open()) {
            assertEquals(1, OwnChanges.readable(older, changes, List.of()).size());
        }
        assertWarned("cannot be decoded");
    }

    @Test
    void changesThatASnapshotCannotKeepApartAreLogged() {
        OwnChanges.Sources sources = new OwnChanges.Sources(changesOfANewerApp(), List.of(), Replica.builder("older"));
        assertEquals(List.of(), OwnChanges.notes(VersionVector.empty(), sources));
        assertWarned("cannot be joined");
    }
}
