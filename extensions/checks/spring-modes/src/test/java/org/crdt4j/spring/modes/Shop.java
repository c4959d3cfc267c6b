// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.modes;

import jakarta.servlet.Filter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeSet;
import javax.sql.DataSource;
import org.crdt4j.jdbc.SpaceFollower;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spring.SpaceFollowers;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** The application that goes through each mode. It is public because ahead-of-time processing calls its method {@code main}. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({Discovery.InAdvance.class, Discovery.OnFirstUse.class, ActuatorSecurity.class, Shop.Reports.class})
@RestController
public class Shop {

    /** Copies the carts of spaces to a table. No bean uses the follower. */
    @ConditionalOnProperty("crdt4j.spaces.enabled")
    @RestController
    static class Reports {
        private final ObjectProvider<Spaces> spaces;

        Reports(ObjectProvider<Spaces> spaces) {
            this.spaces = spaces;
        }

        @Bean
        static DataSource database(@Value("${shop.database}") String url) {
            return new DriverManagerDataSource(url);
        }

        @Bean
        static SpaceFollower carts(SpaceFollowers followers, DataSource database) {
            JdbcClient sql = JdbcClient.create(database);
            return followers.start(
                    "carts",
                    "user/",
                    space -> sql.sql("insert or ignore into carts values (?)")
                            .param(space.name())
                            .update());
        }

        @PostMapping("/carts/{user}")
        void fill(@PathVariable("user") String user) {
            Space space = spaces.getObject().space("user/" + user);
            space.confirm(() -> space.set("cart").add("milk")).join();
        }
    }

    private final Replica replica;
    private final GossipNode node;

    Shop(Replica replica, GossipNode node) {
        this.replica = replica;
        this.node = node;
    }

    public static void main(String[] arguments) throws IOException {
        Environment environment = SpringApplication.run(Shop.class, arguments).getEnvironment();
        Files.writeString(
                Path.of(environment.getRequiredProperty("shop.port-file")),
                environment.getRequiredProperty("local.server.port") + "\n");
    }

    /** A filter is among the first beans. This one sets a default, which would replace the real value if the data were not there. */
    @Bean
    static Filter defaults(Replica replica) {
        if (!replica.map("flags").containsKey("checkout")) {
            replica.map("flags").put("checkout", "default");
        }
        return (request, response, chain) -> chain.doFilter(request, response);
    }

    @PostMapping("/orders/{id}")
    void add(@PathVariable("id") String id) {
        node.confirm(1, Duration.ofMinutes(1), () -> orders().put(id, new Order(id, "milk")))
                .join();
    }

    @GetMapping("/orders")
    String orderIds() {
        return new TreeSet<>(orders().snapshot().keySet()).toString();
    }

    @PostMapping("/deliveries")
    void deliver() {
        replica.boundedCounter("stock").increment(100);
    }

    @PostMapping("/sales")
    String sell() throws InterruptedException {
        return replica.boundedCounter("stock").take(1, Duration.ofMinutes(1)).name();
    }

    private ReplicatedMap<String, Order> orders() {
        return replica.map("orders");
    }
}
