// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** The storage is where the property says, and one that is somewhere else already keeps its data. */
@Tag("slow")
final class StorageDirectoryTest {

    private final Warnings log = new Warnings();

    @TempDir
    Path root;

    @AfterEach
    void closeLog() {
        log.close();
    }

    private Path volume() {
        return root.resolve("volume");
    }

    /** Creates the folder of resources that Spring finds under the name of the volume. */
    private Path resource() throws IOException {
        return Files.createDirectories(
                root.resolve("classes").resolve(root.getRoot().relativize(volume())));
    }

    private static long add(Path directory, int visits) {
        try (Replica replica = Replica.builder("crdt4j")
                .storage(DurableStorage.open(directory))
                .open()) {
            replica.counter("visits").increment(visits);
            return replica.counter("visits").value();
        }
    }

    /** Starts an application, counts one visit, and returns all visits. */
    private long visit(Object directory) throws IOException {
        return visit(Map.of(StorageDirectory.PROPERTY, directory));
    }

    private long visit(Map<String, Object> properties) throws IOException {
        URL[] classes = {root.resolve("classes").toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(classes, getClass().getClassLoader());
                AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.setClassLoader(loader);
            context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
            context.register(CrdtAutoConfiguration.class);
            context.refresh();
            Replica replica = context.getBean(Replica.class);
            replica.counter("visits").increment();
            return replica.counter("visits").value();
        }
    }

    @Test
    void newStorage_isInTheWrittenDirectoryDespiteAResourceOfThatName() throws IOException {
        Files.writeString(resource().resolve("snapshot-2024.sql"), "");
        assertEquals(1, visit(volume().toString()));
        assertEquals(2, visit(volume().toUri().toString()));
        assertEquals(3, visit(volume()));
        assertEquals(4, add(volume(), 1));
        log.assertTotal(0);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS) // a path with a drive is never the name of a resource
    void storageAmongTheResources_isOpenedUntilItHasBeenMoved() throws IOException {
        add(resource(), 10);
        assertEquals(11, visit(volume().toString()));
        log.assertCount(1, "and state to '" + volume());
        Files.move(resource(), volume());
        resource();
        assertEquals(12, visit(volume().toString()));
        log.assertTotal(1);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void twoStorages_areBothKeptAndNamed() throws IOException {
        add(resource(), 10);
        add(volume(), 20);
        assertEquals(11, visit(volume().toString()));
        log.assertCount(1, "a second one in '" + volume());
        assertEquals(21, add(volume(), 1));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void resourceThatLinksToTheDirectory_getsNoWarning() throws IOException {
        add(volume(), 10);
        Path link = resource();
        Files.delete(link);
        Files.createSymbolicLink(link, volume());
        assertEquals(11, visit(volume().toString()));
        log.assertTotal(0);
    }

    @Test
    void placeholderWithoutAValue_isRefusedUnlessItsFolderHasAStorage() throws IOException {
        Path folder = root.resolve("${SHOP_VOLUME}");
        RuntimeException refusal = assertThrows(RuntimeException.class, () -> visit(folder.toString()));
        assertTrue(refusal.getMessage().contains("${SHOP_VOLUME} in crdt4j.storage.directory"), refusal::getMessage);
        assertFalse(Files.exists(folder));

        add(folder, 10);
        assertEquals(11, visit(folder.toString()));
        log.assertCount(1, "${SHOP_VOLUME} has no value");
        assertEquals(1, visit(Map.of(StorageDirectory.PROPERTY, folder.toString(), "SHOP_VOLUME", "volume")));
        log.assertCount(1, "has left a second one in '" + folder);
        log.assertTotal(2);
    }

    private void assertRefused(String reason, Map<String, Object> properties) {
        RuntimeException refusal = assertThrows(RuntimeException.class, () -> visit(properties));
        assertTrue(refusal.getMessage().contains(reason), refusal::getMessage);
    }

    private static Map<String, Object> withEmptyVariable(String directory) {
        return Map.of(
                StorageDirectory.PROPERTY, directory, "SHOP_VOLUME", "", "shop.home", "${SHOP_VOLUME}", "SHOP", "shop");
    }

    @Test
    void emptyVariable_isRefusedUnlessItHasADefaultOrIsNotUsed() throws IOException {
        for (String directory : List.of(
                "${SHOP_VOLUME}",
                "${shop.home}",
                "${OTHER_VOLUME:${SHOP_VOLUME}}",
                root + "/${SHOP}/${SHOP_VOLUME}/crdt")) {
            assertRefused("${SHOP_VOLUME} in crdt4j.storage.directory is empty", withEmptyVariable(directory));
        }
        assertFalse(Files.exists(root.resolve("shop")));

        visit("${SHOP_VOLUME:}");
        visit(withEmptyVariable("${SHOP_VOLUME:}"));
        visit(withEmptyVariable(root.toUri() + "${SHOP:${SHOP_VOLUME}}"));
        log.assertTotal(0);
    }

    @Test
    void storageThatAnEmptyVariableHasChosen_isOpenedWithAWarning() throws IOException {
        add(volume(), 10);
        assertEquals(11, visit(withEmptyVariable("${SHOP_VOLUME}" + volume())));
        log.assertCount(1, "${SHOP_VOLUME} is empty");
    }

    @Test
    void newStorageInTheClassPath_isRefused() throws IOException {
        Files.createDirectories(root.resolve("classes/db"));
        assertRefused("is in the class path", Map.of(StorageDirectory.PROPERTY, "classpath:db"));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void doubtfulDirectories_areOpenedWithAWarning() throws IOException {
        add(root.resolve("classes/db"), 10);
        assertEquals(11, visit("classpath:db"));
        log.assertCount(1, "among the resources");
        visit(volume() + " ");
        log.assertCount(1, "are part of the name");
        visit(root + "/$SHOP_VOLUME");
        log.assertCount(1, "write ${NAME}");
        log.assertTotal(3);
    }
}
