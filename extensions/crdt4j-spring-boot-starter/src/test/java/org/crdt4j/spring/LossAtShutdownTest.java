// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.NodeTimers;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Jvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** What the log of a real process says when the shutdown hooks end its nodes. */
@Tag("slow")
@Timeout(300)
final class LossAtShutdownTest {

    static class OwnNode {

        @Bean
        GossipNode node(Replica replica) {
            return GossipNode.builder(replica)
                    .joinOnly()
                    .timers(NodeTimers.standard().withClose(Duration.ofMillis(100)))
                    .start();
        }
    }

    static final class Instances {

        public static void main(String[] arguments) {
            startAndWrite(StarterTest.Nothing.class, "--crdt4j.name=early", "--crdt4j.node.join-only=true")
                    .close();
            startAndWrite(StarterTest.Nothing.class, "--crdt4j.name=cut-off", "--crdt4j.node.join-only=true");
            startAndWrite(
                    StarterTest.Nothing.class,
                    "--crdt4j.name=stored",
                    "--crdt4j.node.join-only=true",
                    "--crdt4j.storage.directory=" + arguments[0]);
            startAndWrite(StarterTest.Nothing.class, "--crdt4j.name=single");
            startAndWrite(OwnNode.class, "--crdt4j.name=own");
            System.exit(0);
        }

        private static ConfigurableApplicationContext startAndWrite(Class<?> beans, String... arguments) {
            ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.Small.class, beans)
                    .web(WebApplicationType.NONE)
                    .properties(
                            "spring.config.name=none",
                            "logging.pattern.console=%p %m%n",
                            "crdt4j.node.start-without-data=true",
                            "crdt4j.node.catch-up-timeout=0s",
                            "crdt4j.node.close-timeout=100ms")
                    .run(arguments);
            application.getBean(Replica.class).set("cart").add("milk");
            application.getBean(Replica.class).set("cart").add("tea");
            return application;
        }
    }

    @Test
    @Tag("long")
    void changesThatNoPeerHas_areInTheLog(@TempDir Path directory) throws IOException, InterruptedException {
        Path output = directory.resolve("log");
        Process process = Jvm.of(Instances.class)
                .process(directory.resolve("data").toString())
                .redirectOutput(output.toFile())
                .start();
        try {
            assertEquals(0, process.waitFor());
        } finally {
            process.destroyForcibly();
        }
        String log = Files.readString(output);
        List<String> reports = log.lines()
                .filter(line -> line.contains(" has stopped with 2 changes"))
                .map(line -> line.substring(0, line.indexOf(" has stopped")))
                .sorted()
                .toList();
        assertEquals(List.of("INFO single", "INFO stored", "WARN cut-off", "WARN early", "WARN own"), reports, log);
        assertEquals(5, log.lines().filter(line -> line.contains("2 changes")).count(), log);
    }
}
