// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.crdt4j.error.CorruptDataException;

/** The text of a value for each of some shards: {@code 3:value;7:value}. */
final class ShardText {

    private ShardText() {}

    static <V> String of(Map<Integer, V> values, Function<V, String> toText) {
        return new TreeMap<>(values)
                .entrySet().stream()
                        .map(each -> each.getKey() + ":" + toText.apply(each.getValue()))
                        .collect(Collectors.joining(";"));
    }

    static <V> Map<Integer, V> parse(String text, Function<String, V> parse) {
        Map<Integer, V> values = new TreeMap<>();
        for (String each : text.isEmpty() ? new String[0] : text.split(";", -1)) {
            int colon = each.indexOf(':');
            try {
                int shard = Integer.parseInt(each.substring(0, Math.max(0, colon)));
                values.put(shard, parse.apply(each.substring(colon + 1)));
            } catch (NumberFormatException notANumber) {
                throw new CorruptDataException("not the versions of shards: '" + each + "'");
            }
        }
        return values;
    }
}
