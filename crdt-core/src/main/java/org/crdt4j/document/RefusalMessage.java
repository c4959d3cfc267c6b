// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.List;
import java.util.function.Predicate;
import org.crdt4j.internal.RecordType;

/** Says why the constructor of a record refuses what a document holds, and what the developer can do. */
final class RefusalMessage {

    private RefusalMessage() {}

    static String ofRemainder(Policy<?> policy) {
        return "one replica has removed this " + policy.type().getName()
                + " while another changed it, so only a part of it is left";
    }

    static String of(Policy<?> policy, List<Document> documents) {
        String refusal = "the constructor of " + policy.type().getName() + " refuses what "
                + (documents.isEmpty() ? "the document" : documents.get(0).description()) + " holds. ";
        List<String> unknown = namesOf(policy, component -> component.isUnknownIn(documents));
        if (!unknown.isEmpty()) {
            return refusal + "This version does not have the constant or the class of " + unknown
                    + ": declare a default, or a fallback with EnumHistory.unknown";
        }
        List<String> absent = namesOf(policy, component -> component.lacksValue(documents));
        if (absent.isEmpty()) {
            return refusal
                    + "Let it accept what concurrent changes can lead to, or put the components that it checks together into a"
                    + " record with @MergeAs(Kind.REGISTER). To repair the document, save or write a valid record over it, or change a field by"
                    + " its path";
        }
        String remedy = RecordType.isRecord(policy.type())
                ? ": declare a default with @OrElse or Policy.orElse, or make the component Optional."
                : ": give the parameter a default, or make it nullable.";
        return refusal + "There is no value for " + absent + remedy + causeOfAbsence(documents);
    }

    private static String causeOfAbsence(List<Document> documents) {
        if (documents.stream().allMatch(Document::isEmpty)) {
            return " If the document does not exist yet, write a record first, or read it with find. If a nested record may be absent,"
                    + " declare it as Optional";
        }
        return " If a component was added or renamed, register the record with a ClassHistory that says so after inDocuments()";
    }

    private static List<String> namesOf(Policy<?> policy, Predicate<Component> filter) {
        return policy.components().stream().filter(filter).map(Component::name).toList();
    }
}
