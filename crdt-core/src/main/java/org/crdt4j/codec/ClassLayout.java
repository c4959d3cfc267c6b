// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.List;
import org.crdt4j.annotation.InternalApi;

/**
 * The order in which the components of a registered record, or the fields of a plain class, are stored. Replicas compare them with those of peers and storages.
 *
 * @param id the number of the class
 * @param name its simple name
 * @param isRecord whether it is a record; the fields of a plain class have names like {@code Customer.city}
 * @param firstNames for each position, the name before any change that a {@link ClassHistory} declares
 * @param names for each position, the latest name
 * @param isStrict whether it was recorded by release 2.0 or later. Earlier releases allowed renaming a component without a history
 */
@InternalApi
public record ClassLayout(
        int id, String name, boolean isRecord, List<String> firstNames, List<String> names, boolean isStrict) {
    /** Copies the lists, which must be equally long. */
    public ClassLayout {
        firstNames = List.copyOf(firstNames);
        names = List.copyOf(names);
        if (firstNames.size() != names.size()) {
            throw new IllegalArgumentException(firstNames + " and " + names + " differ in length");
        }
    }

    /** {@return this layout, strict or not} */
    public ClassLayout withStrict(boolean strict) {
        return strict == isStrict ? this : new ClassLayout(id, name, isRecord, firstNames, names, strict);
    }
}
