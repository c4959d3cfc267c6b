// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.ReadinessState;

/**
 * Spring's availability, but not ready before the data is there. The health entry of the replica cannot say this: liveness probes name it
 * too, and would restart a pod that is catching up.
 */
final class DataAvailability extends ApplicationAvailabilityBean {

    private final BooleanSupplier hasData;

    DataAvailability(BooleanSupplier hasData) {
        this.hasData = hasData;
    }

    @Override
    public <S extends AvailabilityState> @Nullable AvailabilityChangeEvent<S> getLastChangeEvent(Class<S> type) {
        AvailabilityChangeEvent<S> last = super.getLastChangeEvent(type);
        if (last != null && ReadinessState.ACCEPTING_TRAFFIC.equals(last.getState()) && !hasData.getAsBoolean()) {
            return new AvailabilityChangeEvent<>(this, type.cast(ReadinessState.REFUSING_TRAFFIC));
        }
        return last;
    }
}
