// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.convert.ConversionException;

/**
 * Replaces a failure to bind the secrets by one that does not show them. Spring's own failure has the value in its report, and often in its
 * message. So it is not even kept as the cause, which a test or a debug log would print.
 */
final class SecretBinding extends AbstractBindHandler {

    private static final ConfigurationPropertyName NODE = ConfigurationPropertyName.of("crdt4j.node");
    private static final ConfigurationPropertyName SECRETS = NODE.append("secrets");

    /* Any other key may be a secret, or a part of one, that YAML has read as a map. */
    private static final Pattern WITH_INDEX = Pattern.compile(Pattern.quote(SECRETS.toString()) + "\\[\\d{1,2}]");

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
            if ((SECRETS.equals(name) || SECRETS.isAncestorOf(name))
                    && !(unhandled.getCause() instanceof SettingException)) {
                throw ofSecrets(unhandled);
            } else if (NODE.equals(name) && unhandled instanceof ConversionException) {
                throw new SettingException(
                        "The property " + NODE
                                + " has a value, but can only have further properties. The value is not shown,"
                                + " since it may contain a secret",
                        "Set properties such as " + SECRETS + ". In YAML, write a space after the colon of each key",
                        null);
            }
            throw unhandled;
        }
    }

    private static SettingException ofSecrets(Exception failure) {
        if (!(failure instanceof UnboundConfigurationPropertiesException unbound)) {
            return new SettingException(
                    "The value of " + SECRETS + " cannot be read because of a "
                            + failure.getClass().getName()
                            + ". Its message is not shown, since it may contain a secret",
                    "Set " + SECRETS + " to a text or a list of texts, and let no placeholder in it refer to itself",
                    null);
        }
        List<String> afterGap = unbound.getUnboundProperties().stream()
                .map(property -> property.getName().toString())
                .filter(WITH_INDEX.asMatchPredicate())
                .toList();
        return afterGap.isEmpty()
                ? new SettingException(
                        "The property " + SECRETS
                                + " has further keys, which are not shown, since they may contain a secret",
                        "Set " + SECRETS + " to a text or a list of texts, and put each in single quotes in YAML",
                        null)
                : new SettingException(
                        "The list " + SECRETS + " has a gap before " + String.join(" and ", afterGap),
                        "Number the entries of " + SECRETS + " from 0 without a gap, all in one file or all in the"
                                + " environment. You can also separate the secrets by commas in one value",
                        null);
    }
}
