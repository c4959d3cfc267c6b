// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A value of a map that has {@link MergeByKey#valuesAs}. A value that was stored as a register stays one: if a write converted it, two
 * replicas could do that at the same time and double its content.
 *
 * @param declared the form of new values
 * @param register the form that the values had without the declaration
 * @param advice logs about the map
 */
record MapValueForm(FieldForm declared, FieldForm register, Advice advice) implements CompoundForm {

    @Override
    public Optional<Object> read(Function<Kind, List<Object>> fields, String name, int depth) {
        List<Object> own = fields.apply(declared.kind());
        List<Object> former = fields.apply(Kind.REGISTER);
        if (!former.isEmpty()) {
            advice.once(
                    "former kind",
                    "has values that were stored as registers, so of two concurrent changes of such a value one is lost: at one"
                            + " replica, remove the key and then put it again");
        }
        return own.isEmpty() ? register.valueOfAll(former, name, depth) : declared.valueOfAll(own, name, depth);
    }

    @Override
    public void compare(List<Place> places, @Nullable Object before, @Nullable Object after, List<Runnable> edits) {
        boolean isRegister = register.isAt(places) && !declared.isAt(places);
        if (after == null || isRegister) {
            register.compare(places, before, after, edits);
        }
        if (!isRegister) {
            declared.compare(places, before, after, edits);
        }
    }
}
