// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.serial.instances;

import com.esotericsoftware.kryo.kryo5.objenesis.instantiator.ObjectInstantiator;
import com.esotericsoftware.kryo.kryo5.objenesis.strategy.StdInstantiatorStrategy;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.platform.PerClass;
import org.jspecify.annotations.Nullable;

/** Creates the instances for copies without running a constructor, which may count its instances or have other effects. Thread-safe. */
@InternalApi
public final class Blanks {

    private static final PerClass<ObjectInstantiator<?>> INSTANTIATORS = new PerClass<>() {
        @Override
        protected ObjectInstantiator<?> computeValue(Class<?> type) {
            return new StdInstantiatorStrategy().newInstantiatorOf(type);
        }
    };

    private Blanks() {}

    /** Returns an instance whose fields are all null or zero, or null if this runtime cannot create one. */
    public static @Nullable Object of(Class<?> type) {
        try {
            return INSTANTIATORS.get(type).newInstance();
        } catch (RuntimeException | LinkageError unsupported) { // the module jdk.unsupported may be absent
            return null;
        }
    }
}
