// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.crdt4j.jdbc.SpaceFollower;
import org.crdt4j.spaces.Spaces;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;

/** Lets followers run in the transactions of the application's primary database. That is looked for only when a follower starts. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "org.springframework.jdbc.datasource.DataSourceUtils")
@ConditionalOnBean(Spaces.class)
class FollowersConfiguration {

    @Bean
    @DependsOnDatabaseInitialization
    SpaceFollowers crdt4jFollowers(
            Spaces spaces,
            CrdtProperties properties,
            ObjectProvider<DataSource> pools,
            ObjectProvider<PlatformTransactionManager> managers) {
        return new SpaceFollowers(spaces, properties.spaces().schema(), () -> {
            DataSource pool = pools.getObject();
            return new InSpring(pool, managers.getIfAvailable(() -> new DataSourceTransactionManager(pool)));
        });
    }

    /* No bean has to use a follower, so lazy initialization would never start it. */
    @Bean
    static LazyInitializationExcludeFilter crdt4jEagerFollowers() {
        return LazyInitializationExcludeFilter.forBeanTypes(SpaceFollower.class);
    }

    private static final class InSpring implements SpaceFollower.Transactions {
        private final DataSource pool;
        private final TransactionTemplate template;

        InSpring(DataSource pool, PlatformTransactionManager manager) {
            this.pool = pool;
            template = new TransactionTemplate(manager);
            template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        }

        @Override
        public void run(Work work) throws SQLException {
            try {
                template.executeWithoutResult(status -> runOnItsConnection(work));
            } catch (Failed failed) {
                throw failed.failure;
            } catch (TransactionException failure) {
                throw new SQLException(failure.getMessage(), failure);
            }
        }

        private void runOnItsConnection(Work work) {
            Connection connection = DataSourceUtils.getConnection(pool);
            try {
                if (connection.getAutoCommit()) {
                    throw new IllegalStateException(
                            "followers need a transaction manager for the primary DataSource, but it manages another");
                }
                work.run(connection);
            } catch (SQLException failure) {
                throw new Failed(failure);
            } finally {
                DataSourceUtils.releaseConnection(connection, pool);
            }
        }
    }

    /** Carries a checked exception through the template. */
    private static final class Failed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final SQLException failure;

        Failed(SQLException failure) {
            super(failure);
            this.failure = failure;
        }
    }
}
