// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class UpdateContextTest {

    /** A default method would bypass the context of the map. */
    @Test
    void everyMethodOfAContext_isPassedOn() {
        List<Method> defaults = Arrays.stream(UpdateContext.class.getMethods())
                .filter(Method::isDefault)
                .toList();

        assertEquals(List.of(), defaults);
    }
}
