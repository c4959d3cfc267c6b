// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.host;

import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;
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
    public static ReplicaBuilder withIdentities(ReplicaBuilder settings, Supplier<ReplicaId> identities) {
        settings.parts().setIdentities(identities);
        return settings;
    }

    /** Lets the replicas of a builder share the descriptions of classes that their host keeps. */
    public static void share(ReplicaBuilder settings, ForeignClasses classes) {
        settings.parts().setForeignClasses(classes);
    }

    /** Returns the wall clock of some settings. */
    public static Clock clock(ReplicaBuilder settings) {
        return settings.parts().clock();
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
