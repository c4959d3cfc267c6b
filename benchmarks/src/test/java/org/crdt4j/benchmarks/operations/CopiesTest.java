// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.benchmarks.workload.Contender;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** All contenders do the same work. */
final class CopiesTest {

    @ParameterizedTest
    @EnumSource
    void receiver_hasWhatWasSent(Kind kind) {
        Object expected = switch (kind) {
            case COUNTER -> 3L;
            case SET -> Set.of("tea", "milk");
            case MAP -> Map.of("tea", "tea", "milk", "milk");
        };
        for (Contender contender : kind.contenders()) {
            try (Copies copies = kind.open(contender)) {
                List.of(copies.send("tea"), copies.send("milk"), copies.send("tea"))
                        .forEach(copies::receive);
                assertEquals(expected, copies.received(), contender::name);
            }
        }
    }
}
