// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.crdt.WireFormat;
import org.junit.jupiter.api.Test;

final class NormalizingConstructorTest {

    record Order(List<String> lines, Set<String> tags, Map<String, Integer> amounts) {
        Order {
            Collections.sort(lines);
            tags.remove("");
            amounts.putIfAbsent("postage", 0);
        }
    }

    @Test
    void recordThatChangesItsCollectionsInPlace_isReadAgain() {
        Codec codec = Codec.builder().register(Order.class, 100).build();
        Order order =
                new Order(new ArrayList<>(List.of("tea", "milk")), new HashSet<>(Set.of("", "gift")), new HashMap<>());

        assertEquals(order, codec.decode(WireFormat.value(), codec.encode(WireFormat.value(), order)));
    }
}
