// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import org.apache.kafka.clients.consumer.Consumer;

/** Checks the version of kafka-clients, before a class is linked that needs the right one. */
final class ClientVersion {

    private ClientVersion() {}

    static void check() {
        try {
            Class.forName("org.apache.kafka.clients.consumer.CloseOptions", false, Consumer.class.getClassLoader());
        } catch (ClassNotFoundException older) {
            throw new IllegalStateException(
                    "crdt-kafka needs kafka-clients 4.1 or newer, and an older one is on the class path. Spring Boot 3"
                            + " selects one: set the property kafka.version of your build to 4.1.0 or newer",
                    older);
        }
    }
}
