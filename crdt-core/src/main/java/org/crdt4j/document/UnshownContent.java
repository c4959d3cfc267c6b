// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Lists the {@link UnreadFields} of a record, and the fields with a constant or a class that this version does not have. */
final class UnshownContent implements HiddenParts.Visitor {

    private final Map<FieldPath, String> reasons = new LinkedHashMap<>();

    private UnshownContent() {}

    /** Returns the reason for each field, by its path. Takes time for the whole document. */
    static Map<FieldPath, String> reasonsIn(Policy<?> policy, Document root) {
        UnshownContent search = new UnshownContent();
        HiddenParts.visit(policy, root, List.of(), search);
        return search.reasons;
    }

    @Override
    public void inRecord(Policy<?> policy, Document document, List<String> path) {
        add(
                document,
                path,
                field -> policy.ownersOf(field).stream()
                        .filter(owner -> leavesOutUnknown(owner.field(), document, field))
                        .findFirst()
                        .map(owner -> onUnknown(owner.advice())));
        add(document, path, field -> UnreadFields.inRecord(policy, document, field));
    }

    @Override
    public void inMap(MapForm map, Document document, List<String> path) {
        add(document, path, field -> {
            boolean isUnknown = map.values().reads(field.kind())
                    && (map.keys().keyOf(field.name(), field.name()).isEmpty()
                            || leavesOutUnknown(map.values(), document, field));
            return isUnknown ? Optional.of(onUnknown(map.advice())) : UnreadFields.inMap(map, document, field);
        });
    }

    @Override
    public void inList(ListForm list, Document document, List<String> path) {
        add(document, path, field -> UnreadFields.inList(list, document, field));
    }

    private static boolean leavesOutUnknown(FieldForm form, Document document, FieldName field) {
        FieldForm reader = form.compound() instanceof FormerRegister former
                ? field.kind() == Kind.REGISTER ? former.register() : former.declared()
                : form;
        return field.kind() != Kind.DOCUMENT
                && field.kind() == reader.kind()
                && document.field(field).filter(reader::leavesOutUnknown).isPresent();
    }

    private static String onUnknown(Advice component) {
        return component.subject() + " holds a constant or a class that this version does not have";
    }

    private void add(Document document, List<String> path, Function<FieldName, Optional<String>> reasonOf) {
        for (FieldName field : document.keys()) {
            reasonOf.apply(field)
                    .ifPresent(reason ->
                            reasons.put(new FieldPath(Place.extended(path, field.name()), field.kind()), reason));
        }
    }
}
