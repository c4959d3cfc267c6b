// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka.program;

import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.crdt4j.kafka.KafkaObjects;

/** An application that confirms one change. */
public final class FirstUse {

    private FirstUse() {}

    /** Takes the address of a broker and the name of the topics. */
    public static void main(String[] arguments) throws Exception {
        Properties properties = new Properties();
        properties.put("bootstrap.servers", arguments[0]);
        try (KafkaObjects objects = KafkaObjects.builder(arguments[1], properties)
                .shards(1)
                .patience(Duration.ofMinutes(2))
                .open()) {
            objects.confirm(() -> objects.counter("count").increment()).get(2, TimeUnit.MINUTES);
            System.out.println(
                    "confirmed " + objects.counter("count").value() + " in " + KafkaObjects.class.getModule());
        }
    }
}
