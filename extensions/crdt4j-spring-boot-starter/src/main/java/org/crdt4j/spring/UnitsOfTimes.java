// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;

/** Refuses a time of the starter that has no unit. Spring would take a time to live of 30 for 30 ms. Zero needs no unit. */
final class UnitsOfTimes extends AbstractBindHandler {

    private static final ConfigurationPropertyName STARTER = ConfigurationPropertyName.of("crdt4j");
    private static final Pattern NUMBER = Pattern.compile("\\s*[+-]?\\d+\\s*");

    private final Environment environment;

    UnitsOfTimes(BindHandler parent, Environment environment) {
        super(parent);
        this.environment = environment;
    }

    @Override
    public @Nullable Object onSuccess(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
        ConfigurationProperty written = context.getConfigurationProperty();
        if (result instanceof Duration time
                && !time.isZero()
                && STARTER.isAncestorOf(name)
                && written != null
                && NUMBER.matcher(environment.resolvePlaceholders(
                                written.getValue().toString()))
                        .matches()) {
            throw new SettingException(
                    "The time in " + name + " has no unit, and would be taken for milliseconds",
                    "Add a unit to " + name + ": ms, s, m, h or d, as in 30s or 30d",
                    null);
        }
        return super.onSuccess(name, target, context, result);
    }
}
