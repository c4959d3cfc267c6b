// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.ClassUtils;

/**
 * Replaces each failure to bind a property of the node by one that shows no value, since a secret may stand under a wrong key. Spring's own
 * failure has the value in its report, and often in its message. So it is not even kept as the cause, which a test or a debug log would print.
 */
final class SecretBinding extends AbstractBindHandler {

    private static final ConfigurationPropertyName NODE = ConfigurationPropertyName.of("crdt4j.node");

    SecretBinding(BindHandler parent) {
        super(parent);
    }

    @Override
    public @Nullable Object onFailure(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception failure)
            throws Exception {
        try {
            return super.onFailure(name, target, context, failure);
        } catch (Exception unhandled) {
            if (NestedExceptionUtils.getMostSpecificCause(unhandled) instanceof SettingException) {
                throw unhandled;
            } else if (NODE.isAncestorOf(name)) {
                // Any further key may be a secret, or a part of one, that YAML has read as a map.
                String property = name.chop(NODE.getNumberOfElements() + 1).toString();
                throw SettingException.withoutValue(
                        "The value of " + property + " cannot be read", "Set " + property + " to " + formOf(target));
            } else if (NODE.equals(name)) {
                throw SettingException.withoutValue(
                        "The property " + name + " has a value, but can only have further properties",
                        "Set properties such as " + NODE
                                + ".secrets. In YAML, write a space after the colon of each key");
            }
            throw unhandled;
        }
    }

    private static String formOf(Bindable<?> target) {
        Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(target.getType().toClass());
        if (type == Boolean.class) {
            return "true or false";
        }
        return type == Duration.class
                ? "a time such as 30s"
                : "a text without further keys, in single quotes in YAML, and let no placeholder in it refer to itself."
                        + " Number the entries of a list from 0 without a gap, all in one file or all in the environment,"
                        + " or separate them by commas in one value";
    }
}
