// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.lang.System.Logger.Level;
import org.crdt4j.codec.Codec;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * The codec, the replica with its node, spaces, the cache and the endpoints, as far as the properties {@code crdt4j.*} ask for them. A bean of the
 * application replaces ours of the same type. A test slice gets them by {@code @ImportAutoConfiguration(CrdtAutoConfiguration.class)}.
 */
@AutoConfiguration(
        before = ApplicationAvailabilityAutoConfiguration.class,
        beforeName = {
            "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration",
            "org.springframework.boot.autoconfigure.cache.CacheAutoConfiguration"
        })
@EnableConfigurationProperties(CrdtProperties.class)
@Import({
    ReplicaConfiguration.class,
    SpacesConfiguration.class,
    FollowersConfiguration.class,
    CacheConfiguration.class,
    EndpointsConfiguration.class
})
public final class CrdtAutoConfiguration {

    CrdtAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    Codec crdt4jCodec(CrdtProperties properties, ObjectProvider<CodecCustomizer> customizers) {
        Codec.Builder builder = Codec.builder();
        properties.values().forEach((id, type) -> builder.registerByDefault(type, id));
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        return builder.build();
    }

    @Bean
    SmartInitializingSingleton crdt4jSettingsCheck(Environment environment, ListableBeanFactory beans) {
        return () -> SettingsCheck.warnings(environment, beans)
                .forEach(warning -> System.getLogger("org.crdt4j.spring").log(Level.WARNING, warning));
    }
}
