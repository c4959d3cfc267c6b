// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spring.snippets.Order;
import org.crdt4j.spring.snippets.OrderApplication;
import org.crdt4j.spring.snippets.SecondRelease;
import org.crdt4j.testing.Repository;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The quick start of the manual in its second release, and in its tests. */
final class QuickStartTest {

    private static final String FIRST = "crdt4j.values.100=" + Order.class.getName();
    private static final String SECOND = "crdt4j.values.100=" + SecondRelease.Order.class.getName();
    private static final Order MILK = new Order("o-17", "milk", 2);

    @TempDir
    Path directory;

    @Test
    void declaredComponent_leavesTheOldReleaseWorking_andASetGetsAWarning() throws InterruptedException {
        try (Warnings log = new Warnings();
                ConfigurableApplicationContext first = Application.start(StarterTest.Nothing.class, FIRST);
                ConfigurableApplicationContext second = Application.start(
                        SecondRelease.class,
                        SECOND,
                        Warnings.ON,
                        "crdt4j.node.seeds=" + first.getBean(GossipNode.class).address())) {
            Replica old = first.getBean(Replica.class);
            Replica next = second.getBean(Replica.class);
            next.map("orders").put("o-18", new SecondRelease.Order("o-18", "tea", 1, "ring twice"));
            next.set("archive").add(new SecondRelease.Order("o-1", "tea", 1, ""));
            assertTrue(old.await(next.version(), Duration.ofMinutes(2)));
            OrderApplication shop = new OrderApplication(old);
            shop.add(MILK);
            assertEquals(Set.of(MILK, new Order("o-18", "tea", 1)), Set.copyOf(shop.orders()));
            log.assertCount(0, "added component");

            next.set("archive").add(new SecondRelease.Order("o-2", "tea", 1, "green"));
            next.set("archive").add(new SecondRelease.Order("o-3", "tea", 1, "black"));
            log.assertCount(1, "added component 'note'");
        }
    }

    @Test
    void undeclaredComponent_isInTheLogOfTheStartAndInTheHealth() {
        String[] settings = {
            FIRST,
            Warnings.ON,
            "crdt4j.spaces.enabled=true",
            "crdt4j.storage.directory=" + directory.resolve("data"),
            "file=" + directory.resolve("shop.db")
        };
        try (ConfigurableApplicationContext first = Application.start(Database.class, settings)) {
            new OrderApplication(first.getBean(Replica.class)).add(MILK);
        }
        settings[0] = SECOND;
        try (Warnings log = new Warnings();
                ConfigurableApplicationContext second = Application.start(Database.class, settings)) {
            log.assertCount(1, "'orders' cannot be read here");
            log.assertCount(1, "Order[id, item, amount] in stored data");
            assertAdvice(
                    HealthReport.of(second.getBean(Replica.class), null, new ThreadFailures()), "unreadableReasons");
            assertAdvice(HealthReport.of(second.getBean(Spaces.class), new ThreadFailures()), "undeclaredChanges");
        }
    }

    static class Database {

        @Bean
        DataSource database(@Value("${file}") String file) {
            return new DriverManagerDataSource("jdbc:sqlite:" + file + "?busy_timeout=120000");
        }
    }

    private static void assertAdvice(HealthReport report, String detail) {
        assertTrue(
                report.isUp() && String.valueOf(report.details().get(detail)).contains("ClassHistory"),
                report::toString);
    }

    @Test
    void settingsForTests_keepContextsApartFromEachOtherAndFromARunningInstance() throws IOException {
        String page = Files.readString(Repository.ROOT.resolve("extensions/docs/spring-boot.md"));
        Matcher block = Pattern.compile("(?s)## Tests.*?```yaml(.*?)```").matcher(page);
        assertTrue(block.find());
        Path ofTests = Files.writeString(directory.resolve("test.yaml"), block.group(1));
        try (Replica replica = Replica.builder("running").open();
                GossipNode running = GossipNode.builder(replica).start()) {
            replica.counter("visits").increment();
            Path main = Files.writeString(
                    directory.resolve("main.yaml"),
                    "crdt4j: {storage.directory: '%s', node: {listen: '%s', seeds: ['%2$s'], secrets: '${SHOP_KEY}'}}"
                            .formatted(directory.resolve("data"), running.address()));
            String files = "spring.config.location=" + main.toUri() + "," + ofTests.toUri();
            try (ConfigurableApplicationContext one = Application.start(StarterTest.Nothing.class, files);
                    ConfigurableApplicationContext other = Application.start(StarterTest.Nothing.class, files)) {
                for (ConfigurableApplicationContext test : List.of(one, other)) {
                    assertTrue(test.getBean(GossipNode.class).hasData());
                    assertEquals(
                            0, test.getBean(Replica.class).counter("visits").value());
                    assertNull(test.getBean(CrdtProperties.class).storage().directory());
                }
                assertEquals(List.of(), running.peers());
            }
        }
    }
}
