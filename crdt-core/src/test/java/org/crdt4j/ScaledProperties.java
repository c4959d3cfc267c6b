// SPDX-License-Identifier: Apache-2.0
package org.crdt4j;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import org.crdt4j.house.Scale;

/** Applies the scale and the seed to every jqwik property. {@code META-INF/services} registers it. */
public final class ScaledProperties implements AroundPropertyHook {

    /** What a property tries in a full build if it names no number. */
    private static final int TRIES = 100;

    private static final String SEED = System.getProperty("crdt4j.seed", "1");

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        int tries = context.attributes().tries().orElse(TRIES);
        // The laws of the types are what users rely on most, so even a plain build runs a fifth of their tries.
        boolean isLaw = context.containerClass().getSimpleName().endsWith("LawsTest");
        context.attributes().setTries(Math.max(isLaw ? Math.ceilDiv(tries, 5) : 1, Scale.of(tries)));
        context.attributes().setSeed(context.attributes().seed().orElse(SEED));
        return property.execute();
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
