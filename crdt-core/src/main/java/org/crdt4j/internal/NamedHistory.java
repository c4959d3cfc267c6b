// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The declared changes of a record or an enum, as they apply where it is {@linkplain NamedForms stored by name}.
 *
 * @param names the stored names of the present components or constants, beginning with the first one; a missing entry stands for its own name
 * @param defaults the values of added components in older data, by their present names
 */
public record NamedHistory(Map<String, List<String>> names, Map<String, @Nullable Object> defaults) {

    static final NamedHistory UNCHANGED = new NamedHistory(Map.of(), Map.of());

    List<String> namesOf(String present) {
        List<String> declared = names.get(present);
        return declared != null ? declared : List.of(present);
    }
}
