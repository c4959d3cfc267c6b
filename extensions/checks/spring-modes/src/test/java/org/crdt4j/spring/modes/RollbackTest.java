// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.modes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.crdt4j.replica.Replica;
import org.crdt4j.spring.CrdtAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/** The manual's way to change a replica only if a transaction of the database commits. */
@Tag("long")
final class RollbackTest {

    record OrderPlaced(Order order) {}

    @ImportAutoConfiguration(CrdtAutoConfiguration.class)
    @EnableTransactionManagement
    static class Orders {
        private final Replica replica;

        Orders(Replica replica) {
            this.replica = replica;
        }

        // snippet: spring-after-commit
        @TransactionalEventListener
        public void share(OrderPlaced event) {
            replica.map("orders").put(event.order().id(), event.order());
        }
        // end

        @Bean
        static DataSourceTransactionManager transactions() {
            return new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:sqlite::memory:"));
        }
    }

    @Test
    void rollback_keepsADirectChangeAndDropsThatOfTheListener() {
        try (ConfigurableApplicationContext application = new SpringApplicationBuilder(Orders.class)
                .web(WebApplicationType.NONE)
                .run("--logging.level.root=off")) {
            Replica replica = application.getBean(Replica.class);
            TransactionTemplate transaction =
                    new TransactionTemplate(application.getBean(DataSourceTransactionManager.class));
            transaction.executeWithoutResult(status -> {
                replica.map("orders").put("direct", new Order("direct", "milk"));
                application.publishEvent(new OrderPlaced(new Order("rolled back", "milk")));
                status.setRollbackOnly();
            });
            transaction.executeWithoutResult(
                    status -> application.publishEvent(new OrderPlaced(new Order("committed", "tea"))));
            application.publishEvent(new OrderPlaced(new Order("outside a transaction", "tea")));
            assertEquals(
                    Set.of("direct", "committed"),
                    replica.map("orders").snapshot().keySet());
        }
    }
}
