// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
final class CartsWithJpaTest {

    @Test
    void overtakenRequest_isRepeated_andLosesNothing() throws Throwable {
        assertEquals(
                List.of("repeating the request", "[milk, tea]"), Printed.by(() -> CartsWithJpa.main(new String[0])));
    }
}
