// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Measurement;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.crdt4j.jdbc.SpaceFollower;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spring.SpaceFollowers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Followers in Spring's transactions. The test runs on both versions of Spring Boot. */
final class FollowersTest {

    @EnableAutoConfiguration
    static class Reports {
        volatile CompletableFuture<Void> answers = CompletableFuture.completedFuture(null);

        @Bean
        DataSource database(@Value("${file}") String file) {
            return new DriverManagerDataSource("jdbc:sqlite:" + file + "?busy_timeout=120000&journal_mode=wal") {
                @Override
                public Connection getConnection() throws SQLException {
                    answers.join();
                    return super.getConnection();
                }
            };
        }

        @Bean
        JdbcClient sql(DataSource database) {
            JdbcClient sql = JdbcClient.create(database);
            sql.sql("create table carts (space text primary key, items integer check (items < 2))")
                    .update();
            return sql;
        }

        // snippet: spring-follower
        @Bean
        SpaceFollower carts(SpaceFollowers followers, JdbcClient sql) {
            return followers.start("carts", "user/", space -> {
                sql.sql("delete from carts where space = ?").param(space.name()).update();
                sql.sql("insert into carts values (?, ?)")
                        .params(space.name(), space.set("cart").size())
                        .update();
            });
        }
        // end
    }

    @Test
    void failedHandler_isRolledBackAndCounted_whileOtherSpacesGoOn(@TempDir Path folder) {
        try (ConfigurableApplicationContext application = start(folder)) {
            Spaces spaces = application.getBean(Spaces.class);
            SpaceFollower follower = application.getBean(SpaceFollower.class);
            add(spaces.space("user/ann"), "milk");
            follower.catchUp();
            add(spaces.space("user/ann"), "more than the table allows");
            add(spaces.space("user/bob"), "milk");
            follower.close();
            follower.catchUp();

            List<String> rows = application
                    .getBean(JdbcClient.class)
                    .sql("select space || '=' || items from carts order by space")
                    .query(String.class)
                    .list();
            assertEquals(List.of("user/ann=1", "user/bob=1"), rows);
            MeterRegistry meters = application.getBean(MeterRegistry.class);
            assertEquals(
                    1,
                    meters.get("crdt4j.follower.failing")
                            .tag("follower", "carts")
                            .gauge()
                            .value());
            assertTrue(application.containsBean("crdt4jFollowersHealthIndicator"));
        }
    }

    @Test
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void metersAndHealth_answerWithTheirAge_whileTheDatabaseHangs(@TempDir Path folder) throws Exception {
        try (ConfigurableApplicationContext application = start(folder)) {
            Reports reports = application.getBean(Reports.class);
            MeterRegistry meters = application.getBean(MeterRegistry.class);
            Object indicator = application.getBean("crdt4jFollowersHealthIndicator");
            reports.answers = new CompletableFuture<>();
            try {
                meters.forEachMeter(meter -> meter.measure().forEach(Measurement::getValue));

                assertEquals(0, meters.get("crdt4j.follower.waiting").gauge().value());
                assertEquals(
                        0,
                        meters.get("crdt4j.follower.thread.failed")
                                .tag("follower", "carts")
                                .gauge()
                                .value());
                assertTrue(meters.get("crdt4j.follower.age").gauge().value() >= 0);
                Method health = indicator.getClass().getMethod("health"); // its interface differs between the versions
                health.setAccessible(true);
                String report = health.invoke(indicator).toString();
                assertTrue(report.contains("waiting=0") && report.contains("ageSeconds="), report);
            } finally {
                reports.answers.complete(null);
            }
        }
    }

    private static ConfigurableApplicationContext start(Path folder) {
        return new SpringApplicationBuilder(Reports.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--spring.main.banner-mode=off",
                        "--logging.level.root=off",
                        "--crdt4j.spaces.enabled=true",
                        "--file=" + folder.resolve("shop.db"));
    }

    private static void add(Space space, String item) {
        space.confirm(() -> space.<String>set("cart").add(item)).join();
    }
}
