// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.Map;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/** Tells ahead-of-time processing that the codec reflects on the classes of {@code crdt4j.values}. */
final class ValueHints implements BeanFactoryInitializationAotProcessor {

    /** The only property that is bound here, since the others may name variables that are set only where the application runs. */
    record Values(@DefaultValue Map<Integer, Class<?>> values) {}

    @Override
    public BeanFactoryInitializationAotContribution processAheadOfTime(ConfigurableListableBeanFactory beans) {
        Class<?>[] values = Binder.get(beans.getBean(Environment.class))
                .bindOrCreate("crdt4j", Values.class)
                .values()
                .values()
                .toArray(Class<?>[]::new);
        return (generation, code) -> new BindingReflectionHintsRegistrar()
                .registerReflectionHints(generation.getRuntimeHints().reflection(), values);
    }
}
