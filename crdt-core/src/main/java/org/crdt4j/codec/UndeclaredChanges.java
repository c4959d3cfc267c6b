// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.crdt.PrintableText;

/** Finds the classes that differ from the description of stored data without a history that explains it. These are no {@link ClassConflict}. */
final class UndeclaredChanges {

    private UndeclaredChanges() {}

    /** {@return a message with the remedy for each such difference} A stored record with further components may be of a later version. */
    static List<String> between(Codec codec, ClassLayouts stored) {
        List<String> changes = new ArrayList<>();
        for (ClassLayout there : stored.all()) {
            for (KnownClass here : codec.classes().registered()) {
                if (here.id() == there.id() && differs(here, there)) {
                    changes.add(
                            "class " + here.id() + " is the " + here.describe() + " here, and "
                                    + PrintableText.escape(there.name() + there.names())
                                    + " in stored data, which may be unreadable here: declare the change in a ClassHistory, or restore the class");
                }
            }
        }
        return changes;
    }

    private static boolean differs(KnownClass here, ClassLayout there) {
        int size = there.names().size();
        if (here instanceof PlainClass plain) {
            return there.isRecord() || plain.firstNames().size() != size;
        }
        if (!(here instanceof RecordClass record)) {
            return false;
        } else if (!there.isRecord()) {
            return record.formerly() == null;
        }
        for (int position = 0; position < record.places().size(); position++) {
            ClassHistory.Part part = record.places().get(position).part();
            if (position < size ? !part.names().contains(there.firstNames().get(position)) : !part.isAdded()) {
                return true;
            }
        }
        return false;
    }
}
