// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.AnnotationBasedArgumentsProvider;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * Gives each of the {@linkplain ReleasedVersion#live releases whose jars run in this build} to a test in which these jars write stored data.
 * A test of processes that run side by side takes {@link ReleasedVersion#last} instead. A test that opens recorded data takes {@code
 * EnumSource}, since the gate checks the data of all releases. A plain build leaves these tests out, and {@code .ci/long} finds them by the
 * tag "live".
 */
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@ArgumentsSource(LiveReleases.Provider.class)
@Tag("slow")
@Tag("live")
public @interface LiveReleases {

    /** {@return the first release that has what the test needs} */
    ReleasedVersion since() default ReleasedVersion.V0_1_0;

    /** Tells JUnit the releases. */
    final class Provider extends AnnotationBasedArgumentsProvider<LiveReleases> {
        @Override
        protected Stream<Arguments> provideArguments(
                ParameterDeclarations parameters, ExtensionContext context, LiveReleases annotation) {
            return ReleasedVersion.live(annotation.since()).stream().map(Arguments::of);
        }
    }
}
