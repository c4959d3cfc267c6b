// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.hooks.DeclaredChanges;
import org.crdt4j.internal.RecordType;
import org.crdt4j.internal.SealedTypes;
import org.crdt4j.internal.StorableTypes;

/** Finds what a record lacks before it can be written to a document: declarations of how its components merge, and registrations. */
final class Declarations {

    private Declarations() {}

    /** Refuses a record with one exception that lists all that it lacks, and all that the records within it lack. */
    static void check(List<Policy<?>> records, DeclaredChanges changes) {
        List<String> problems = new ArrayList<>();
        StorableTypes classes = StorableTypes.forAllParts(changes::canStore, changes::storesComponentsOf);
        for (Policy<?> record : records) {
            for (Component component : record.components()) {
                problemOf(component).ifPresent(problem -> problems.add(component + " " + problem));
                FieldForm values = component.field().innermost();
                if (values.kind() != Kind.DOCUMENT && changes.isOfCodec()) {
                    classes.addField(TypeArgument.plain(values.form().declared()), component.toString());
                }
            }
        }
        classes.refuseAny(records.get(0).type(), problems);
    }

    /** Refuses a class that is declared as one value where its components would merge one by one. */
    static void checkNotOneValue(Class<?> record) {
        if (isOneValue(record)) {
            throw new IllegalArgumentException(
                    record.getName() + " is declared as one value, but its components would merge one by"
                            + " one here. Make it a component of another record, an item of a Kind.MOVABLE_LIST or the value of a map");
        }
    }

    static boolean isOneValue(Class<?> type) {
        MergeAs declared = type.getAnnotation(MergeAs.class);
        return declared != null && declared.value() == Kind.REGISTER;
    }

    private static Optional<String> problemOf(Component component) {
        FieldForm values = component.field().innermost();
        if (values.compound() instanceof ListForm list
                && isOneValue(list.item().form().type())) {
            return Optional.of(
                    "has to be declared with @MergeAs(Kind.MOVABLE_LIST) instead of @MergeById, since each of its items is"
                            + " one value");
        }
        Type declared = values.form().declared();
        boolean isOptional = ValueForm.rawClass(declared) == Optional.class;
        Class<?> type = ValueForm.rawClass(isOptional ? ValueForm.argument(declared, 0) : declared);
        boolean isInMap = component.field().entries() != null;
        if (component.merging().kind() != null || isOneValue(type)) {
            return Optional.empty();
        } else if (values.holdsRecord()) {
            return values.given() == null && !type.isAnnotationPresent(MergeAs.class) && canBeMixed(values.nested())
                    ? Optional.of(onRecord(type, isInMap))
                    : Optional.empty();
        } else if (values.kind() != Kind.REGISTER) {
            return Optional.empty();
        } else if (Advice.isCollection(type)) {
            return Optional.of(onCollection(type, isInMap, declared instanceof TypeArgument));
        } else if (isOptional && declared instanceof TypeArgument && RecordType.describes(type)) {
            return Optional.of(onOptionalArgument());
        }
        return SealedTypes.isSealed(type)
                ? Advice.mergingPartOf(type).map(part -> onCases(part, isInMap))
                : Optional.empty();
    }

    /* A record with a component that merges has said that it is no single value. */
    private static boolean canBeMixed(Policy<?> record) {
        return record.components().size() > 1
                && record.components().stream()
                        .allMatch(each -> each.field().kind() == Kind.REGISTER || each.isRecord());
    }

    private static String annotation(Kind kind, boolean isInMap) {
        return (isInMap ? "@MergeByKey(valuesAs = Kind." : "@MergeAs(Kind.") + kind + ")";
    }

    private static String onRecord(Class<?> type, boolean isInMap) {
        return "does not declare how its " + type.getSimpleName() + " merges. Declare "
                + annotation(Kind.DOCUMENT, isInMap)
                + " to combine concurrent changes of different components; only this reads documents that are stored already. If its"
                + " components belong together, as an amount and its currency do, declare "
                + annotation(Kind.REGISTER, isInMap)
                + " and register it with the codec. One @MergeAs on the class " + type.getSimpleName()
                + " applies to all its uses";
    }

    private static String onOptionalArgument() {
        return "has an Optional of a record as its type argument. That is one value, so one of two concurrent changes would be lost:"
                + " write its type out in place of the type parameter, or declare @MergeAs(Kind.REGISTER), which also keeps the form"
                + " of stored documents";
    }

    private static String onCases(String part, boolean isInMap) {
        return "stores a case of its sealed type as one value, so one of two concurrent changes of " + part
                + " would be lost: move that part into the record that has the sealed component. If a case is one value, declare "
                + annotation(Kind.REGISTER, isInMap) + ", which also keeps the form of stored documents";
    }

    /** Returns the problem of a collection that would be one register, with a remedy. */
    static String onCollection(String remedy) {
        return "does not declare how its collection merges, so one of two concurrent changes would be lost: " + remedy;
    }

    private static String onCollection(Class<?> type, boolean isInMap, boolean isArgument) {
        String generic = isArgument
                ? ". Its type is a type argument, so an annotation applies to all uses of its record: if these differ, write"
                        + " the type out in a record of its own"
                : "";
        return onCollection((isInMap ? onValues() : onRegister(type)) + generic);
    }

    private static String onRegister(Class<?> type) {
        String merged;
        if (Map.class.isAssignableFrom(type)) {
            merged =
                    "a Map with @MergeByKey, or with @MergeByKey(MapKind.COUNTERS) or MapKind.QUANTITIES if its values are counts";
        } else if (Set.class.isAssignableFrom(type)) {
            merged = "a plain Set";
        } else {
            merged =
                    "a List with @MergeAs(Kind.LIST), with @MergeAs(Kind.MOVABLE_LIST) if users reorder it, or with @MergeById if"
                            + " its items are records with ids";
        }
        return "declare it as " + merged
                + ". A collection that merges is neither nullable nor an Optional. If it is one value,"
                + " declare @MergeAs(Kind.REGISTER), which also keeps the form of stored documents";
    }

    private static String onValues() {
        return "declare its values as Lists with @MergeByKey(valuesAs = Kind.LIST), Kind.MOVABLE_LIST or @MergeById, or as plain"
                + " Sets or Maps. If each is one value, declare @MergeByKey(valuesAs = Kind.REGISTER), which also keeps the form of"
                + " stored documents";
    }
}
