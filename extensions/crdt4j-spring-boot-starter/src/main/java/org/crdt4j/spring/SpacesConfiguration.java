// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import javax.sql.DataSource;
import org.crdt4j.codec.Codec;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.store.Store;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** The spaces and their store. Each bean is a parameter of the next, so Spring closes the spaces before the pool. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = "crdt4j.spaces.enabled", havingValue = "true")
@ConditionalOnMissingBean(Spaces.class)
class SpacesConfiguration {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.spring");

    @Bean
    @ConditionalOnMissingBean(Store.class)
    @DependsOnDatabaseInitialization
    StorePool crdt4jStorePool(DataSource dataSource, CrdtProperties properties) {
        return StorePool.beside(
                dataSource, properties.spaces().poolSize(), properties.spaces().unwrapDataSource());
    }

    @Bean
    @ConditionalOnMissingBean
    @DependsOnDatabaseInitialization
    Store crdt4jStore(StorePool pool, CrdtProperties properties) {
        JdbcStore store = JdbcStore.of(pool.source());
        String schema = properties.spaces().schema();
        if (schema != null) {
            store.inSchema(schema);
        }
        return properties.spaces().createSchema() ? store.createSchema() : store;
    }

    @Bean
    OutsideTransactions crdt4jStoreCalls() {
        return new OutsideTransactions();
    }

    @Bean
    LateChangeEvents crdt4jLateChangesOfSpaces(ApplicationEventPublisher publisher) {
        return new LateChangeEvents(publisher);
    }

    @Bean
    @DependsOnDatabaseInitialization
    Spaces crdt4jSpaces(
            Store store,
            OutsideTransactions outsideTransactions,
            Codec codec,
            CrdtProperties properties,
            Environment environment,
            LateChangeEvents lateChanges,
            ObjectProvider<SpacesCustomizer> customizers) {
        CrdtProperties.Spaces settings = properties.spaces();
        SpacesBuilder builder = Spaces.builder(properties.nameIn(environment))
                .store(outsideTransactions.keep(store))
                .codec(codec)
                .unloadAfter(settings.unloadAfter())
                .lease(settings.lease())
                .pollEvery(settings.pollEvery())
                .patience(settings.patience());
        properties.timeToLiveIn(environment).forEach(builder::timeToLive);
        settings.takeOverExpiry().forEach(builder::takeOverExpiry);
        if (properties.forgetAfter() != null) {
            builder.forgetAfter(properties.forgetAfter()).replicas(replica -> replica.onLateChange(lateChanges));
        }
        if (settings.memory() != null) {
            builder.memory(settings.memory().toBytes());
        }
        if (settings.reclaimRightsAfterRestore()) {
            builder.reclaimRightsAfterRestore();
        }
        if (settings.keepHistoryFor() != null) {
            builder.keepHistory(settings.keepHistoryFor());
        } else if (settings.keepHistory()) {
            builder.keepHistory();
        } else if (settings.stopHistory()) {
            builder.stopHistory();
        }
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        Spaces spaces = builder.open();
        spaces.undeclaredChanges().forEach(change -> LOGGER.log(Level.WARNING, change));
        if (settings.schema() != null && store instanceof JdbcStore jdbc) {
            warnOfOtherSchema(jdbc, settings.schema());
        }
        return spaces;
    }

    /* Either schema may have the data, so the warning does not choose. */
    private static void warnOfOtherSchema(JdbcStore store, String ofProperty) {
        store.schemaFromSearchPath()
                .filter(found -> !found.equals(ofProperty))
                .ifPresent(found -> LOGGER.log(
                        Level.WARNING,
                        "the property crdt4j.spaces.schema does not apply to the Store bean of the application, which uses the"
                                + " schema {0} and does not see spaces in {1}; call inSchema on that store with the schema"
                                + " that has your data",
                        found,
                        ofProperty));
    }
}
