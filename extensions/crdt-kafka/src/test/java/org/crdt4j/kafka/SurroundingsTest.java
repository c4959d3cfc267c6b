// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.kafka.program.FirstUse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rights, settings and class paths that differ from the defaults: each works, or is refused at once with the remedy. */
@Tag("long")
final class SurroundingsTest {

    private static final List<AclOperation> ON_TOPICS =
            List.of(AclOperation.READ, AclOperation.WRITE, AclOperation.DESCRIBE, AclOperation.DELETE);

    private final String name = SharedBroker.name();
    private final Admin admin = Admin.create(SharedBroker.properties());

    /** Like Amazon MSK Serverless, for topics whose names say so. */
    public static final class ManagedService implements CreateTopicPolicy {

        @Override
        public void validate(RequestMetadata request) {
            if (request.topic().startsWith("managed") && request.configs().containsKey("min.insync.replicas")) {
                throw new PolicyViolationException("min.insync.replicas cannot be set");
            } else if (request.topic().startsWith("reserved")) {
                throw new PolicyViolationException("ask the administrator");
            }
        }

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    @AfterEach
    void closeAdmin() {
        admin.close();
    }

    private KafkaObjectsBuilder builder() {
        return SharedBroker.builder(name).instance("a").shards(1).writeStates(1, Duration.ofMillis(500));
    }

    /* The broker allows everything on names without an ACL. So the first one takes all other rights away. */
    private AclBinding acl(ResourceType type, AclOperation operation, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(type, name + ".", PatternType.PREFIXED),
                new AccessControlEntry("User:ANONYMOUS", "*", operation, permission));
    }

    private void add(AclBinding acl) throws Exception {
        admin.createAcls(List.of(acl)).all().get();
        Await.until(() -> !admin.describeAcls(acl.toFilter())
                .values()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .isEmpty());
    }

    private void allow(ResourceType type, AclOperation operation) throws Exception {
        add(acl(type, operation, AclPermissionType.ALLOW));
    }

    private static void assertRefused(String remedy, KafkaObjectsBuilder builder) {
        KafkaObjectsException refusal = assertThrows(KafkaObjectsException.class, builder::open);
        assertEquals(Reason.WRONG_TOPIC, refusal.reason());
        assertTrue(refusal.getMessage().contains(remedy), refusal.getMessage());
    }

    private static void assertWritesStates(KafkaObjects objects) {
        long before = objects.stats().statesWritten();
        objects.confirm(() -> objects.counter("count").increment()).join();
        Await.until(() -> objects.stats().statesWritten() > before);
    }

    private boolean isInGroup() {
        try {
            return !admin.describeConsumerGroups(List.of(name + ".keepers"))
                    .all()
                    .get()
                    .get(name + ".keepers")
                    .members()
                    .isEmpty();
        } catch (ExecutionException | InterruptedException notYet) {
            return false;
        }
    }

    @Test
    void missingRights_areNamed_andTheDocumentedOnesSuffice() throws Exception {
        builder().open().close();
        for (AclOperation operation : ON_TOPICS) {
            allow(ResourceType.TOPIC, operation);
        }
        assertRefused("[DESCRIBE_CONFIGS] on " + name, builder());
        allow(ResourceType.TOPIC, AclOperation.DESCRIBE_CONFIGS);
        allow(ResourceType.TRANSACTIONAL_ID, AclOperation.CREATE);
        assertRefused("the transactional id", builder().patience(Duration.ofMinutes(30))); // it gets only a part
        allow(ResourceType.TRANSACTIONAL_ID, AclOperation.WRITE);
        allow(ResourceType.GROUP, AclOperation.READ);
        try (KafkaObjects objects = builder().open()) {
            assertWritesStates(objects);
            Await.until(this::isInGroup);
        }
    }

    @Test
    void withoutTheGroup_statesAreWritten_andTheInstanceJoinsWhenItMay() throws Exception {
        AclBinding denial = acl(ResourceType.GROUP, AclOperation.ALL, AclPermissionType.DENY);
        add(denial);
        try (KafkaObjects objects = builder().open()) {
            assertWritesStates(objects);
            assertTrue(objects.stats().statesFailed() > 0);
            admin.deleteAcls(List.of(denial.toFilter())).all().get();
            Await.until(this::isInGroup);
            assertWritesStates(objects);
        }
    }

    @Test
    void alarm_needsNoWriterOfStates_andEndsWhenThereAreStates() throws Exception {
        try (KafkaObjects objects = builder().keepChanges(Duration.ofMillis(20)).open()) {
            objects.engine().compactor.close();
            objects.confirm(() -> objects.counter("count").increment()).join();
            Await.equal(Set.of(0), () -> objects.stats().overdue());
            objects.engine().stateWriter.write(0);
            Await.equal(Set.of(), () -> objects.stats().overdue());
        }
    }

    @Test
    void propertiesOfTheApplicationsOwnClients_work() {
        Properties properties = SharedBroker.properties();
        properties.putAll(Map.of(
                "session.timeout.ms", "45000",
                "heartbeat.interval.ms", "3000",
                "retries", "0",
                "max.in.flight.requests.per.connection", "10",
                "group.protocol", "consumer",
                "compression.type", "gzip"));
        try (KafkaObjects objects = SharedBroker.builder(name, properties)
                .shards(1)
                .writeStates(1, Duration.ofHours(1))
                .open()) {
            assertWritesStates(objects);
            Await.until(this::isInGroup);
        }
    }

    @Test
    void wrongProperty_isNamed_andLeavesNoThread() {
        Properties properties = SharedBroker.properties();
        properties.putAll(Map.of("batch.size", "many", "client.id", name + "-client"));
        String message = assertThrows(
                        KafkaObjectsException.class,
                        SharedBroker.builder(name, properties).shards(1)::open)
                .getMessage();
        assertTrue(message.contains("correct the properties") && message.contains("batch.size"), message);
        Await.until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().contains(name + "-")));
    }

    @Test
    void managedService_getsOnlyTheSettingsThatItAllows() {
        try (KafkaObjects objects =
                SharedBroker.builder("managed" + name).shards(1).open()) {
            objects.confirm(() -> objects.counter("count").increment()).join();
        }
        assertRefused(
                "create it with 1 partitions and {cleanup.policy=delete",
                SharedBroker.builder("reserved" + name).shards(1));
    }

    @Test
    void interruptWhileAWriterCloses_isKept_andThrowsNothing() {
        try (Clients clients = SharedBroker.clients()) {
            BundleWriter writer = new BundleWriter(clients, name, () -> name + ".writer");
            writer.begin();
            Thread.currentThread().interrupt();
            writer.close();
            assertTrue(Thread.interrupted());
        }
    }

    private static Stream<String> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
    }

    @Test
    void olderClient_isRefused() throws Exception {
        List<URL> urls = new ArrayList<>();
        for (String entry : classPath().toList()) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader older = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String type) throws ClassNotFoundException {
                if (type.equals("org.apache.kafka.clients.consumer.CloseOptions")) { // new in 4.1
                    throw new ClassNotFoundException(type);
                }
                return super.findClass(type);
            }
        }) {
            var main = older.loadClass(FirstUse.class.getName()).getMethod("main", String[].class);
            String[] arguments = {SharedBroker.BROKER.address(), name};
            Throwable refusal = assertThrows(
                            InvocationTargetException.class, () -> main.invoke(null, (Object) arguments))
                    .getCause();
            assertTrue(
                    refusal instanceof IllegalStateException
                            && refusal.getMessage().contains("kafka.version"),
                    refusal.toString());
        }
    }

    @Test
    void modulePath_works() throws Exception {
        String modules = classPath()
                .filter(entry -> !entry.endsWith("-tests.jar"))
                .filter(entry -> entry.replace('\\', '/')
                        .matches(".*/crdt-(core|spaces|kafka)(/target/classes|-[^/]*\\.jar)"
                                + "|.*/(kryo5|kafka-clients|slf4j-api|lz4-java)-[^/]*\\.jar"))
                .collect(Collectors.joining(File.pathSeparator));
        Path program = Path.of(FirstUse.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "--module-path",
                        modules,
                        "--add-modules",
                        "org.crdt4j.kafka",
                        "--class-path",
                        program.toString(),
                        FirstUse.class.getName(),
                        SharedBroker.BROKER.address(),
                        name)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        assertTrue(output.contains("confirmed 1 in module org.crdt4j.kafka"), output);
        assertFalse(output.contains("native-access"), output);
    }
}
