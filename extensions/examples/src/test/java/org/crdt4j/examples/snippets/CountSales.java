// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.crdt4j.kafka.KafkaObjects;
import org.crdt4j.kafka.TopicReader;
import org.crdt4j.op.OpCounterMap;

public class CountSales {
    /** The argument is the address of a broker. A record of the topic "sales" has a value such as "tea 2". */
    public static void main(String[] arguments) {
        // snippet: kafka-counting
        Properties kafka = new Properties();
        kafka.put("bootstrap.servers", arguments[0]);
        kafka.put("group.id", "sold"); // the same at all instances, and used by nothing else
        Pattern format = Pattern.compile("(\\S+) (-?\\d{1,18})"); // such as "tea 2"

        try (KafkaObjects shop =
                KafkaObjects.builder("shop", kafka).instance("pod-1").open()) { // another name at each instance
            var sold = shop.operations("sold", OpCounterMap.<String>type());
            try (var sales = TopicReader.open(kafka, "sales", sold)) {
                while (sold.read(counts -> counts.get("tea")) < 3) { // a service polls until it stops
                    sales.poll(Duration.ofSeconds(1), record -> {
                        Matcher sale = format.matcher(record.value() == null ? "" : new String(record.value(), UTF_8));
                        if (!sale.matches()) {
                            return null;
                        }
                        long amount = Long.parseLong(sale.group(2));
                        return counts -> counts.increment(sale.group(1), amount);
                    });
                }
            }
            IO.println(sold.value()); // prints {tea=3}
        }
        // end
    }
}
