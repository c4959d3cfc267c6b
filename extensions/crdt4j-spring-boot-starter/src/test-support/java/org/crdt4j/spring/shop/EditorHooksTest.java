// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.crdt4j.spring.EditorAccess;
import org.crdt4j.spring.EditorChanges;
import org.crdt4j.spring.EditorConnections;
import org.crdt4j.spring.EditorFirstContent;
import org.crdt4j.spring.EditorMessages;
import org.crdt4j.yjs.endpoint.YCustomMessage;
import org.crdt4j.yjs.endpoint.YEditor;
import org.crdt4j.yjs.endpoint.YEditors;
import org.crdt4j.yjs.endpoint.YGrant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.web.SecurityFilterChain;

/** The hooks of editors as beans. The test runs on both versions of Spring Boot. */
@Tag("slow")
@Timeout(600)
final class EditorHooksTest {

    @EnableAutoConfiguration
    @EnableWebSecurity
    static class Wiki {

        final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

        @Bean
        DataSource database(@Value("${file}") String file) {
            return new DriverManagerDataSource("jdbc:sqlite:" + file + "?busy_timeout=120000&journal_mode=wal");
        }

        @Bean
        JdbcClient sql(DataSource database) {
            JdbcClient sql = JdbcClient.create(database);
            sql.sql("create table pages (name text primary key, body text)").update();
            sql.sql("insert into pages values ('plans', 'Hello')").update();
            return sql;
        }

        @Bean
        SecurityFilterChain withoutLogin(HttpSecurity http) throws Exception {
            return http.build();
        }

        @Bean
        EditorAccess access() {
            return request -> YGrant.write(request.token());
        }

        @Bean
        EditorFirstContent fromPages(JdbcClient sql) {
            return (name, draft) -> sql.sql("select body from pages where name = ?")
                    .param(name)
                    .query(String.class)
                    .optional()
                    .ifPresent(body -> draft.text("notes").insert(0, body));
        }

        @Bean
        EditorChanges toPages(JdbcClient sql) {
            return changed -> {
                if (changed.isEdited()) {
                    sql.sql("update pages set body = ? where name = ?")
                            .params(changed.content().text("notes").value(), changed.name())
                            .update();
                }
            };
        }

        @Bean
        EditorConnections visitors(YEditors editors) {
            return new EditorConnections() {
                @Override
                public void connected(YEditor editor) {
                    heard.add(editor.user() + " is one of "
                            + editors.connected(editor.document()).size());
                }

                @Override
                public void disconnected(YEditor editor) {
                    heard.add(editor.user() + " has left");
                }
            };
        }

        @Bean
        EditorMessages messages() {
            return new EditorMessages() {
                @Override
                public void custom(YCustomMessage message) {
                    heard.add(message.sender().user() + " has sent " + message.kind());
                }
            };
        }
    }

    @Test
    void page_isLoadedFromItsTableAndCopiedBack_whileBeansHearOfItsEditor(@TempDir Path folder) throws Exception {
        try (ConfigurableApplicationContext application = new SpringApplicationBuilder(Wiki.class)
                .run(
                        "--spring.main.banner-mode=off",
                        "--logging.level.root=off",
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--crdt4j.spaces.enabled=true",
                        "--crdt4j.editors.path=/documents",
                        "--crdt4j.editors.quiet-period=200ms",
                        "--file=" + folder.resolve("wiki.db"))) {
            String port = application.getEnvironment().getProperty("local.server.port");
            JdbcClient sql = application.getBean(JdbcClient.class);
            try (Browser ann = new Browser("ws://127.0.0.1:" + port + "/documents/plans?token=ann", Map.of())) {
                ann.ask();
                ann.await("Hello");
                ann.sendCustom(100);
                ann.type(5, "!");
                while (!sql.sql("select body from pages")
                        .query(String.class)
                        .single()
                        .equals("Hello!")) {
                    assertFalse(Thread.interrupted(), "the edit has not reached the table");
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
                }
            }

            MeterRegistry meters = application.getBean(MeterRegistry.class);
            for (String figure : List.of("waiting", "failing", "delay", "age")) {
                double value =
                        meters.get("crdt4j.editors.changes." + figure).gauge().value();
                assertTrue(value >= 0, figure + " is " + value);
            }

            BlockingQueue<String> heard = application.getBean(Wiki.class).heard;
            assertEquals(
                    List.of("ann is one of 1", "ann has sent 100", "ann has left"),
                    List.of(heard.take(), heard.take(), heard.take()));
        }
    }
}
