// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.time.Duration;
import java.util.Properties;
import org.crdt4j.kafka.KafkaObjects;

public class SharedCart {
    /** The argument is the address of a broker, such as localhost:9092. */
    public static void main(String[] arguments) throws InterruptedException {
        // snippet: kafka-objects
        Properties kafka = new Properties();
        kafka.put("bootstrap.servers", arguments[0]);

        try (KafkaObjects first =
                        KafkaObjects.builder("shop", kafka).instance("till-1").open();
                KafkaObjects second =
                        KafkaObjects.builder("shop", kafka).instance("till-2").open()) {
            first.<String>set("cart/ann").add("milk"); // returns at once

            // Only this example waits: every instance gets the change by itself a moment later.
            if (second.await(first.readToken("cart/ann"), Duration.ofMinutes(5))) {
                IO.println(second.set("cart/ann").snapshot()); // prints [milk]
            }
        }
        // end
    }
}
