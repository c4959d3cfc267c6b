// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.crdt4j.kafka.released.AnyInstance;
import org.crdt4j.kafka.released.InstanceProgram;
import org.crdt4j.released.LiveReleases;
import org.crdt4j.released.ReleasedVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Today's version reads the topics of each release, and shares them with instances of the last one. */
@Tag("slow")
final class ReleasedRecordsTest {
    private static final int CHANGES = 50;

    private final String name = SharedBroker.name();

    @ParameterizedTest
    @LiveReleases(since = ReleasedVersion.V0_2_0)
    @Tag("long")
    void statesAndChangesOfARelease_areRead(ReleasedVersion release) throws Exception {
        try (AnyInstance old = opened(release.start(AnyInstance.class, InstanceProgram.class), "old")) {
            writeStatesAndChanges(old);
            try (AnyInstance today = opened(new InstanceProgram(), "today")) {
                assertHasRead(today, old);
            }
        }
    }

    @Test
    void statesAndChangesOfToday_areReadByTheLastRelease() throws Exception {
        ReleasedVersion release = ReleasedVersion.last();
        try (AnyInstance old = opened(release.start(AnyInstance.class, InstanceProgram.class), "old")) {
            writeStatesAndChanges(old);
            try (AnyInstance today = opened(new InstanceProgram(), "today")) {
                assertHasRead(today, old);
                today.change(3, CHANGES);
                Await.equal(today.values(), old::values);
                Engine engine = ((KafkaObjects) today.objects()).engine();
                deleteChangesBefore(engine.stateWriter.write(0).next());
                try (AnyInstance late = opened(release.start(AnyInstance.class, InstanceProgram.class), "late")) {
                    Await.equal(today.values(), late::values);
                }
            }
        }
    }

    private static void assertHasRead(AnyInstance today, AnyInstance old) {
        Await.equal(old.values(), today::values);
        Engine engine = ((KafkaObjects) today.objects()).engine();
        Marker ofRelease = engine.clients.reading(
                reader -> new LogReader(reader, engine.layout, 0).newestMarker().marker());
        assertFalse(ofRelease.isCopy());
    }

    private void writeStatesAndChanges(AnyInstance old) throws Exception {
        old.fill();
        old.change(1, CHANGES);
        deleteChangesBefore(writeStatesOf020(old));
        old.change(2, CHANGES);
    }

    private AnyInstance opened(AnyInstance instance, String instanceName) {
        instance.open(name, instanceName, SharedBroker.properties());
        return instance;
    }

    /** Returns the offset up to which the states are complete. No public method tells it, but the internals of a release cannot change. */
    private static long writeStatesOf020(AnyInstance old) throws ReflectiveOperationException {
        Object engine = method(old.objects(), "engine").invoke(old.objects());
        Field field = engine.getClass().getDeclaredField("stateWriter");
        field.setAccessible(true);
        Object writer = field.get(engine);
        Object marker = method(writer, "write", int.class).invoke(writer, 0);
        return (long) method(marker, "next").invoke(marker);
    }

    private static Method method(Object owner, String method, Class<?>... parameters) throws NoSuchMethodException {
        Method found = owner.getClass().getDeclaredMethod(method, parameters);
        found.setAccessible(true);
        return found;
    }

    /* as retention would, so that only the states have them */
    private void deleteChangesBefore(long offset) throws Exception {
        assertTrue(offset > 0);
        try (Admin admin = Admin.create(SharedBroker.properties())) {
            admin.deleteRecords(Map.of(new TopicPartition(name + ".changes", 0), RecordsToDelete.beforeOffset(offset)))
                    .all()
                    .get();
        }
    }
}
