// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.modes;

import static org.crdt4j.spring.modes.Http.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.crdt4j.codec.Codec;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.crdt4j.testing.Jvm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplicationAotProcessor;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** In each mode, the shop starts beside a running instance, writes, shuts down, and starts again. It has no storage. */
@Tag("long")
final class ModesTest {

    private static final String OF_OPERATOR = "set by the operator";

    @TempDir
    Path folder;

    private final String cluster = "modes-" + UUID.randomUUID();
    private Replica replica;
    private GossipNode running;
    private String database;
    private JdbcClient sql;

    @BeforeEach
    void startTheOtherInstance() {
        replica = Replica.builder("running")
                .codec(Codec.builder().register(Order.class, 100).build())
                .open();
        replica.map("flags").put("checkout", OF_OPERATOR);
        running = GossipNode.builder(replica).cluster(cluster).start();
        database = "jdbc:sqlite:" + folder.resolve("shop.db") + "?busy_timeout=120000&journal_mode=wal";
        sql = JdbcClient.create(new DriverManagerDataSource(database));
        sql.sql("create table carts (space text primary key)").update();
    }

    @AfterEach
    void stopTheOtherInstance() {
        running.close();
        replica.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"discovery", "discovery-on-first-use"})
    void eureka_findsTheDataBeforeTheBeansStart(String profile) throws Exception {
        try (Registry registry = new Registry(running)) {
            startTwice(ShopProcess.jvm(Shop.class), registry.arguments(profile));
            assertTrue(registry.registrations() >= 2);
        }
    }

    @Test
    void instanceThatMayOnlyJoin_isNotReadyUntilTheRegistryAnswers() throws Exception {
        try (Registry registry = new Registry(running)) {
            registry.setBroken(true);
            List<String> settings = new ArrayList<>(registry.arguments("discovery"));
            settings.add("--crdt4j.node.cluster=" + cluster);
            settings.add("--crdt4j.node.start-without-data=true");
            settings.add("--crdt4j.node.catch-up-timeout=5s");
            settings.add("--eureka.client.registry-fetch-interval-seconds=1");
            try (ShopProcess shop = new ShopProcess(ShopProcess.jvm(Shop.class), folder, "early", settings)) {
                Http http = shop.awaitStart();
                assertEquals(503, http.get("/actuator/health/readiness").statusCode());
                assertEquals(503, http.get("/actuator/health").statusCode());
                registry.setBroken(false);
                Await.until(
                        "the shop is ready",
                        () -> http.get("/actuator/health/readiness").statusCode() == 200);
            }
        }
    }

    @Test
    void aheadOfTimeProcessing_keepsTheOrderlyEndAndTheEndpoint() throws Exception {
        List<String> ofBuild = List.of(
                "--spring.cloud.refresh.enabled=false", "--management.endpoints.web.exposure.include=health,crdt4j");
        Path classes = processAheadOfTime(ofBuild);
        List<String> settings = new ArrayList<>(ofBuild);
        settings.add(seed());
        Jvm jvm = ShopProcess.jvm(Shop.class).preferring(List.of(classes)).options("-Dspring.aot.enabled=true");
        assertTrue(startTwice(jvm, settings).contains("Starting AOT-processed"));
        try (ShopProcess shop = start(jvm, "third", settings)) {
            assertTrue(
                    ok(shop.awaitStart().as("operator").get("/actuator/crdt4j")).contains("\"running\""));
            shop.shutDown();
        }
    }

    @Test
    void lazyInitialization_startsTheNodeAndTheFollower() throws Exception {
        startTwice(ShopProcess.jvm(Shop.class), List.of(seed(), "--spring.main.lazy-initialization=true"));
    }

    @Test
    void emptySettings_countAsAbsent() throws Exception {
        List<String> settings = new ArrayList<>(List.of(seed() + ",${NO_SUCH_VARIABLE:}"));
        Stream.of(
                        "storage.directory",
                        "forget-after",
                        "node.listen",
                        "node.advertise",
                        "node.secrets",
                        "node.ssl-bundle",
                        "node.shared-certificate",
                        "node.leave",
                        "node.close-timeout",
                        "spaces.schema",
                        "spaces.memory",
                        "spaces.keep-history-for",
                        "spaces.endpoint.path",
                        "spaces.endpoint.origins",
                        "editors.path")
                .forEach(property -> settings.add("--crdt4j." + property + "=${NO_SUCH_VARIABLE:}"));
        startTwice(ShopProcess.jvm(Shop.class), settings);
    }

    private String seed() {
        return "--crdt4j.node.seeds=" + running.address();
    }

    /* Returns the log of the second start. */
    private String startTwice(Jvm jvm, List<String> settings) throws Exception {
        try (ShopProcess first = start(jvm, "first", settings)) {
            Http http = first.awaitStart();
            ok(http.post("/deliveries", ""));
            writeAndShutDown(first, http, "first");
        }
        try (ShopProcess second = start(jvm, "second", settings)) {
            Http http = second.awaitStart();
            assertEquals("[first]", ok(http.get("/orders")));
            assertEquals("TAKEN", ok(http.post("/sales", "")));
            writeAndShutDown(second, http, "second");
            assertEquals(99, replica.boundedCounter("stock").value());
            return second.log();
        }
    }

    private ShopProcess start(Jvm jvm, String name, List<String> ofMode) throws IOException {
        List<String> settings = new ArrayList<>(ofMode);
        settings.add("--crdt4j.node.cluster=" + cluster);
        settings.add("--crdt4j.node.catch-up-timeout=1m");
        settings.add("--crdt4j.spaces.enabled=true");
        settings.add("--shop.database=" + database);
        return new ShopProcess(jvm, folder, name, settings);
    }

    private void writeAndShutDown(ShopProcess shop, Http http, String name) throws Exception {
        assertFalse(shop.log().contains("starts before its initial sync"), shop.log());
        ok(http.get("/actuator/health/readiness"));
        ok(http.post("/orders/" + name, ""));
        ok(http.post("/carts/" + name, ""));
        Await.until(
                "the follower has copied the cart",
                () -> sql.sql("select space from carts")
                        .query(String.class)
                        .list()
                        .contains("user/" + name));
        shop.shutDown();
        assertEquals(Optional.of(new Order(name, "milk")), replica.map("orders").get(name));
        assertEquals(Optional.of(OF_OPERATOR), replica.map("flags").get("checkout"));
        Await.until(
                name + " has left",
                () -> running.members().stream()
                        .anyMatch(member -> member.name().equals(name) && member.state() == MemberState.LEFT));
    }

    /* These are the steps of Spring Boot's plugin for Maven. */
    private Path processAheadOfTime(List<String> settings) throws Exception {
        Path sources = folder.resolve("sources");
        Path classes = Files.createDirectory(folder.resolve("classes"));
        List<String> arguments = new ArrayList<>(List.of(
                Shop.class.getName(),
                sources.toString(),
                folder.resolve("resources").toString(),
                classes.toString(),
                "org.crdt4j",
                "shop",
                "--crdt4j.spaces.enabled=true",
                "--crdt4j.node.enabled=true"));
        arguments.addAll(settings);
        Path log = folder.resolve("processing.log");
        Process processing = ShopProcess.jvm(SpringApplicationAotProcessor.class)
                .process(arguments.toArray(String[]::new))
                .redirectOutput(log.toFile())
                .start();
        try {
            assertTrue(processing.waitFor(5, TimeUnit.MINUTES));
            assertEquals(0, processing.exitValue(), Files.readString(log));
        } finally {
            processing.destroyForcibly();
        }
        String classPath = classes + File.pathSeparator + System.getProperty("java.class.path");
        List<String> javac =
                new ArrayList<>(List.of("-proc:none", "-nowarn", "-cp", classPath, "-d", classes.toString()));
        try (Stream<Path> files = Files.walk(sources)) {
            files.map(Path::toString).filter(name -> name.endsWith(".java")).forEach(javac::add);
        }
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, javac.toArray(String[]::new)));
        return classes;
    }
}
