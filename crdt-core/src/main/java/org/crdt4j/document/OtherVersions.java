// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.List;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.document.Layout.Conflict;
import org.crdt4j.error.IncompatibleTypeException;

/**
 * Refuses to give the application a record that shows null or a default where another version of its class has stored content.
 *
 * <p>The readers themselves refuse nothing of this, since an upload rule shares them, and must not discard the work of a device whose
 * version only differs from the server's. They leave a {@link Sign} in the document instead. Only a document with a sign is searched.
 */
final class OtherVersions implements HiddenParts.Check {

    /** What a reader has met in a document. */
    enum Sign {
        /** Content under a name that no component has. */
        OTHER_NAME(1),
        /** Content of another kind in the place of an absent value, or a case with other components. */
        OTHER_KIND(2),
        /** A register of the outermost record with a constant or a class that this version does not have. */
        UNKNOWN_VALUE(4);

        final int bit;

        Sign(int bit) {
            this.bit = bit;
        }
    }

    private final List<Conflict> conflicts;

    /** Creates the check for one class and one stored layout. The documents note for this instance what it has accepted. */
    OtherVersions(List<Conflict> conflicts) {
        this.conflicts = conflicts;
    }

    boolean hasConflicts() {
        return !conflicts.isEmpty();
    }

    /** Checks the outermost record, which has just been read. */
    static void checkRecord(Policy<?> policy, Document root, Read read) {
        if (needsSearch(policy, root)) {
            HiddenParts.visit(policy, root, List.of(), policy.layout().otherVersionsIn(root));
        }
        if (read instanceof Read.Value && root.hasSign(Sign.UNKNOWN_VALUE)) {
            policy.components().forEach(component -> checkKnown(component, root));
        }
    }

    /** Checks an item of a list, which has just been read. */
    static void checkItem(Policy<?> policy, Place item) {
        Document root = item.document();
        if (needsSearch(policy, root)) {
            HiddenParts.visit(policy, root, item.names(), policy.layout().otherVersionsIn(root));
        }
    }

    private static boolean needsSearch(Policy<?> policy, Document root) {
        return root.hasSign(Sign.OTHER_KIND)
                || (root.hasSign(Sign.OTHER_NAME)
                        && policy.layout().otherVersionsIn(root).hasConflicts());
    }

    private static void checkKnown(Component component, Document root) {
        if (component.needsKnownValue()
                && component.field().hasUnknownValueIn(List.of(root), component.storedNames())) {
            throw new IncompatibleTypeException(component + " holds " + unknownValueOf(component, root)
                    + " in " + root.description()
                    + ", which this version does not have. If a newer version has added it, update this"
                    + " program, or let it read a substitute: register the enum with EnumHistory.start().unknown(...), or make the"
                    + " component Optional. If a constant was renamed or removed, declare that in its EnumHistory. If a case was"
                    + " renamed, restore its name");
        }
    }

    private static String unknownValueOf(Component component, Document root) {
        return component.field().form().type().isEnum()
                        && component.placesIn(root).get(0).storedValue() instanceof String name
                ? "the constant " + PrintableText.escape(name)
                : "a constant or a class";
    }

    @Override
    public boolean entersRefusedRecords() {
        return true;
    }

    @Override
    public void inRecord(Policy<?> policy, Document document, List<String> path) {
        for (Conflict conflict : conflicts) {
            if (conflict.type().equals(policy.type().getSimpleName())) {
                checkNames(conflict, policy, document);
            }
        }
        for (Component component : policy.components()) {
            component
                    .hiddenFieldIn(document)
                    .ifPresent(field ->
                            refuse(component.advice(), component.field(), field, "it as " + field.kind(), document));
            checkCase(component, document);
        }
    }

    private static void checkCase(Component component, Document document) {
        for (String name : component.storedNames()) {
            String renamed = UnreadFields.renameInCase(component, document, new FieldName(name, Kind.REGISTER));
            if (renamed != null) {
                throw new IncompatibleTypeException(
                        component + " in " + document.description() + " holds the components "
                                + PrintableText.escape(renamed)
                                + ", so it would hide that content. Restore the name, or register that class with a"
                                + " ClassHistory: start(...) with the released components, and then renamed(...), or removed(...) and added(...)");
            }
        }
    }

    private static void checkNames(Conflict conflict, Policy<?> policy, Document document) {
        List<String> unread = document.keys().stream()
                .filter(field -> conflict.gone().contains(field.name()) && document.hasContent(field))
                .map(field -> PrintableText.escape(field.name()))
                .sorted()
                .toList();
        List<String> absent = policy.components().stream()
                .filter(component -> conflict.come().contains(component.storedName())
                        && component.storedNames().stream()
                                .allMatch(name -> document.kindsOf(name).isEmpty()))
                .map(Component::name)
                .toList();
        if (!unread.isEmpty() && !absent.isEmpty()) {
            throw new IncompatibleTypeException(
                    "another version of " + policy.type().getName() + " has stored " + unread
                            + " in " + document.description() + ", and this version has " + absent
                            + " instead, so it would hide that content."
                            + " Restore the name, or register the later version with a ClassHistory: start(...) with the released"
                            + " components, inDocuments(), and then renamed(...), or removed(...) and added(...)");
        }
    }

    @Override
    public void inMap(MapForm map, Document document, List<String> path) {
        for (FieldName field : document.keys()) {
            if (map.hides(document, field)) {
                String argument = field.kind() == Kind.COUNTER ? "MapKind.COUNTERS" : "valuesAs = Kind." + field.kind();
                refuse(map.advice(), map.values(), field, "it with @MergeByKey(" + argument + ")", document);
            }
        }
    }

    @Override
    public void inList(ListForm list, Document document, List<String> path) {
        if (!document.stores(StoredItems.ORDER)
                && document.keys().stream().anyMatch(field -> UnreadFields.isForeignToList(document, field))) {
            throw new IncompatibleTypeException(
                    list.advice().subject() + " merges by id, but " + document.description()
                            + " holds a map or a record under its name. Restore its declaration, and give the list another name");
        }
    }

    private static void refuse(Advice advice, FieldForm form, FieldName hidden, String declaration, Document document) {
        throw new IncompatibleTypeException(advice.subject() + " merges as a " + form.kind() + ", but is stored as a "
                + hidden.kind() + " in " + document.description() + ", so it would hide that content. Declare "
                + declaration
                + ", and add a component with another name if it has to merge differently. If the content is not needed,"
                + " remove it by its path with removeOnly(Kind." + hidden.kind() + ")");
    }
}
