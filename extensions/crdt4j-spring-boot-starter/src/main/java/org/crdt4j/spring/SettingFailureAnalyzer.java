// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.Ordered;

/** Describes a start that has failed because of a setting of the starter. It comes before Spring's general analyzers of bindings. */
final class SettingFailureAnalyzer implements FailureAnalyzer, Ordered {

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SettingException setting) {
                return setting.analysis();
            }
            if (cause instanceof BindException binding && isOfValues(binding.getName())) {
                return ofValues(binding);
            }
            if (cause.getClass().getName().startsWith("org.yaml.snakeyaml.")) {
                return SecretInYaml.analyze(cause);
            }
            if (cause instanceof IllegalArgumentException && isOfUnlistedClass(cause)) {
                return new FailureAnalysis(
                        "A bean has written a value that cannot be stored: " + cause.getMessage(),
                        "List the class in crdt4j.values, with a number from 100 that no other class has had. If it needs a"
                                + " writer and a reader, register it in a CodecCustomizer bean.",
                        cause);
            }
        }
        return null;
    }

    private static boolean isOfUnlistedClass(Throwable refusal) {
        return String.valueOf(refusal.getMessage()).contains(" is not registered. Codec.builder()");
    }

    private static boolean isOfValues(ConfigurationPropertyName name) {
        ConfigurationPropertyName values = ConfigurationPropertyName.of("crdt4j.values");
        return values.equals(name) || values.isAncestorOf(name);
    }

    private static FailureAnalysis ofValues(BindException binding) {
        return new FailureAnalysis(
                "The value of " + binding.getName() + " cannot be used: "
                        + NestedExceptionUtils.getMostSpecificCause(binding) + ".",
                "Write each entry of crdt4j.values as a number from 100 and the full name of a class, as in"
                        + " crdt4j.values.100=com.example.Order.",
                binding);
    }
}
