// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/** A start that fails says in Spring's own form which property to change. The analyzers are found as Spring finds them. */
@Tag("long")
final class StartFailuresTest {

    private static final String SECRET = "0123456789abcdef0123456789abcdef";

    enum Size {
        LARGE
    }

    record Shirt(Size size) {}

    static class WritesAtStart {
        WritesAtStart(Replica replica) {
            replica.map("shirts").put("first", new Shirt(Size.LARGE));
        }
    }

    /* Returns the log of a start that fails. */
    private static String logOfFailure(Class<?> beans, String... properties) {
        PrintStream console = System.out;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setOut(new PrintStream(log, true, StandardCharsets.UTF_8));
        try {
            String[] all = Stream.concat(
                            Stream.of(Warnings.ON, "logging.level.org.springframework.boot.diagnostics=error"),
                            Stream.of(properties))
                    .toArray(String[]::new);
            assertThrows(
                    RuntimeException.class, () -> Application.start(beans, all).close());
        } finally {
            System.setOut(console);
        }
        return log.toString(StandardCharsets.UTF_8);
    }

    private static void assertReport(String log, String description, String action) {
        String[] parts = log.split("APPLICATION FAILED TO START|Action:", -1);
        assertEquals(3, parts.length, log);
        assertTrue(parts[1].contains(description), log);
        assertTrue(parts[2].contains(action), log);
        assertFalse(log.contains("\tat ") || log.contains(SECRET), log);
    }

    private static void assertFails(String description, String action, String... properties) {
        assertReport(logOfFailure(StarterTest.Nothing.class, properties), description, action);
    }

    @Test
    void missingSecret_namesTheProperties() {
        assertFails("The address in crdt4j.node.listen", "crdt4j.node.secrets", "crdt4j.node.listen=0.0.0.0:0");
        assertFails("The address in crdt4j.node.seeds[0]", "crdt4j.node.ssl-bundle", "crdt4j.node.seeds=0.0.0.0:7400");
    }

    @Test
    void unknownSystemProperty_isLoggedBeforeTheFailure() {
        System.setProperty("crdt4j.node.secret", SECRET);
        try (Warnings log = new Warnings()) {
            assertFails("neither a secret nor TLS", "crdt4j.node.secrets", "crdt4j.node.listen=0.0.0.0:0");
            log.assertCount(1, "crdt4j.node.secret is unknown");
        } finally {
            System.clearProperty("crdt4j.node.secret");
        }
    }

    @Test
    void wrongProtection_namesItsProperties() {
        assertFails("can be guessed", "crdt4j.node.secrets", "crdt4j.node.secrets=" + SECRET + ",short");
        assertFails("${NO_KEY} in crdt4j.node.secrets", "Set that variable", "crdt4j.node.secrets=${NO_KEY}");
        assertFails("crdt4j.node.insecure", "Keep one", "crdt4j.node.secrets=" + SECRET, "crdt4j.node.insecure=true");
        assertFails("crdt4j.node.shared-certificate", "crdt4j.node.ssl-bundle", "crdt4j.node.shared-certificate=shop");
        assertReport(
                logOfFailure(Application.Whole.class, "crdt4j.node.ssl-bundle=nodes"),
                "crdt4j.node.ssl-bundle",
                "spring.ssl.bundle");
    }

    @Test
    void portOrDirectoryInUse_namesItsProperty(@TempDir Path folder) throws IOException {
        String directory = "crdt4j.storage.directory=" + folder.resolve("data");
        try (ConfigurableApplicationContext first = Application.start(StarterTest.Nothing.class, directory)) {
            String address = first.getBean(GossipNode.class).address().toString();
            assertFails(
                    "crdt4j.node.listen: java.net.BindException",
                    "crdt4j.node.listen",
                    "crdt4j.node.listen=" + address);
            assertFails("is in use", "crdt4j.storage.directory", directory);
        }
        Path file = Files.createFile(folder.resolve("file"));
        assertFails("cannot be opened", "crdt4j.storage.directory", "crdt4j.storage.directory=" + file);
    }

    @Test
    void wrongAddressOrTime_namesItsProperty() {
        for (String property : List.of("crdt4j.node.listen", "crdt4j.node.advertise", "crdt4j.node.seeds")) {
            assertFails(property, "host:port", property + "=7400");
        }
        for (String property : List.of("crdt4j.node.close-timeout", "crdt4j.node.retire-after")) {
            assertFails(property, "positive time", property + "=0s");
        }
    }

    @Test
    void wrongEntryOfValues_isNamed() {
        String shirt = Shirt.class.getName();
        assertFails("crdt4j.values.1 ", "from 100", "crdt4j.values.1=" + shirt);
        assertFails("crdt4j.values.100", "full name of a class", "crdt4j.values.100=Shirt");
        assertFails("crdt4j.values", "a number from 100", "crdt4j.values.shirt=" + shirt);
        assertFails("crdt4j.values.101", "once", "crdt4j.values.100=" + shirt, "crdt4j.values.101=" + shirt);
        assertFails("crdt4j.values.100", "CodecCustomizer", "crdt4j.values.100=java.lang.Runnable");
    }

    @Test
    void unlistedClassInALaterWrite_namesTheList() {
        try (ConfigurableApplicationContext application =
                Application.start(StarterTest.Nothing.class, "crdt4j.values.100=" + Shirt.class.getName())) {
            Replica replica = application.getBean(Replica.class);
            RuntimeException refusal = assertThrows(IllegalArgumentException.class, () -> new WritesAtStart(replica));
            assertTrue(refusal.getMessage().contains("crdt4j.values"), refusal::getMessage);
        }
    }

    @Test
    void unlistedClassInAWriteAtTheStart_namesTheList() {
        assertReport(
                logOfFailure(WritesAtStart.class, "crdt4j.values.100=" + Shirt.class.getName()),
                Size.class.getName(),
                "crdt4j.values");
    }
}
