// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.ClockWitness;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.ForeignClasses;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.parts.Role;

/** The settings of a replica that only a host reads or makes. */
@InternalApi
public final class HostSettings {

    private HostSettings() {}

    /** Marks the replicas of a builder as those of a host, which calls {@link Housekeeping#forget} and {@link Housekeeping#warnOfTraces} for them. */
    public static ReplicaBuilder hosted(ReplicaBuilder settings) {
        settings.parts().setRole(Role.HOSTED);
        return settings;
    }

    /** Like {@link #hosted}, for a short-lived copy of a replica. It does not report late changes again. */
    public static ReplicaBuilder copy(ReplicaBuilder settings) {
        settings.parts().setRole(Role.COPY);
        return settings;
    }

    /**
     * Keeps the replicas of a builder from deleting expired objects and from bringing their content back. A server takes no notes from its
     * clients, so it could not tell that two of them have brought back the same content.
     */
    public static ReplicaBuilder ofClient(ReplicaBuilder settings) {
        settings.parts().keepExpiredObjects();
        return settings;
    }

    /** Like {@link ReplicaBuilder#random}, whose parameter has a type that Android lacks. */
    public static ReplicaBuilder withReplicaIds(ReplicaBuilder settings, Supplier<ReplicaId> replicaIds) {
        settings.parts().setIdentities(replicaIds);
        return settings;
    }

    /**
     * Lets the replicas of a device erase data only by the time of its server. Call it after setting their clock.
     *
     * @param told returns the milliseconds that the server has last told, or 0 if it has not
     * @param mayWrite returns whether the upkeep of late events may change the replica now
     */
    public static ReplicaBuilder withServerTime(ReplicaBuilder settings, LongSupplier told, BooleanSupplier mayWrite) {
        settings.parts()
                .setClockWitness(new ServerTime(told, mayWrite, settings.parts().clock()));
        return settings;
    }

    /* The clock of a device may be changed at any moment, so no time that has passed on it is added. */
    private record ServerTime(LongSupplier told, BooleanSupplier mayWrite, Clock clock) implements ClockWitness {
        @Override
        public long confirmed(long now) {
            return Math.min(now, told.getAsLong());
        }

        @Override
        public boolean isServer() {
            return true;
        }

        @Override
        public boolean allowsUpkeep() {
            return mayWrite.getAsBoolean();
        }

        @Override
        public boolean mayBeBehind(long tolerance) {
            long time = told.getAsLong();
            return time == 0 || time - clock.millis() > tolerance;
        }
    }

    /** Lets the replicas of a builder share the descriptions of classes that their host keeps. */
    public static void share(ReplicaBuilder settings, ForeignClasses classes) {
        settings.parts().setForeignClasses(classes);
    }

    /** Returns the wall clock of some settings. */
    public static Clock clock(ReplicaBuilder settings) {
        return settings.parts().clock();
    }

    /** Returns the monotonic clock of some settings. */
    public static LongSupplier ticker(ReplicaBuilder settings) {
        return settings.parts().ticker();
    }

    /** Returns the times to live of some settings, by prefix. */
    public static Map<String, Duration> timesToLive(ReplicaBuilder settings) {
        return settings.parts().timesToLive();
    }

    /** Returns the time after which traces are forgotten under some settings, or 0 if they stay. */
    public static long forgetAfterMillis(ReplicaBuilder settings) {
        return settings.parts().forgetAfterMillis();
    }

    /** Returns the codec of some settings. */
    public static Codec codecOf(ReplicaBuilder settings) {
        return settings.parts().codec();
    }
}
