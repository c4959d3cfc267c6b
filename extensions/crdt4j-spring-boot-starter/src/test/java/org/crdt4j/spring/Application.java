// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts applications that have nothing but what a test gives them. */
final class Application {

    private static final String[] QUIET = {
        "--spring.main.banner-mode=off", "--logging.level.root=off", "--spring.main.register-shutdown-hook=false"
    };

    /** Everything that is on the class path, as an application has it. */
    @EnableAutoConfiguration
    static class Whole {}

    /** Only the starter, which starts faster. */
    @ImportAutoConfiguration(CrdtAutoConfiguration.class)
    static class Small {}

    private Application() {}

    static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("the condition did not come true");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }

    static ConfigurableApplicationContext start(Class<?> beans, String... properties) {
        return start(WebApplicationType.NONE, Small.class, beans, properties);
    }

    static ConfigurableApplicationContext start(
            WebApplicationType type, Class<?> configuration, Class<?> beans, String... properties) {
        String[] arguments = Stream.concat(
                        Arrays.stream(QUIET), Arrays.stream(properties).map(property -> "--" + property))
                .toArray(String[]::new);
        return new SpringApplicationBuilder(configuration, beans).web(type).run(arguments);
    }
}
