// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import java.util.List;

/**
 * Decides whether a server stores the changes of a client. Refused content reaches neither the database nor any other client. The device sets
 * it aside, returns to the server's value, and sends its other changes.
 *
 * <pre>{@code
 * SpaceEndpoint.builder(spaces, users, access)
 *         .rule(UploadRule.documents("job/", Job.class))
 *         .rule(UploadRule.readOnly("job/", Job.class, "price"))
 *         .rule((user, upload) -> upload.before().flag("approved").isEnabled() ? Verdict.refuse("it is approved") : Verdict.accept())
 * }</pre>
 *
 * <p>The rule is first asked about the combined effect of an upload. If it refuses that, it is asked about each change or transaction in turn. It
 * is asked again if an object that it has used changes meanwhile, so it should have no side effects. Several threads call it at once. It holds no
 * lock and may block, which delays only that client.
 *
 * <p>Each server asks about the space as it has it. So changes that are valid alone can be invalid together if several servers take them at once.
 *
 * @param <U> the application's class for a user
 */
@FunctionalInterface
public interface UploadRule<U> {

    /** Judges changes of a user. If it throws, the device keeps them and sends them again later. */
    Verdict check(U user, Upload upload);

    /**
     * Returns the rule that each object whose name begins with a prefix is a document that can be read as a record. A constructor that throws
     * refuses the change with its message. Deleting a document and writing fields that the record does not have are accepted. A check takes time
     * for the whole of each changed document.
     *
     * @param type a record or a Kotlin data class
     * @throws IllegalArgumentException if the record cannot be used for documents
     */
    static <U> UploadRule<U> documents(String prefix, Class<?> type) {
        return new DocumentsRule<>(prefix, type);
    }

    /**
     * Returns the rule that clients cannot change some components of the documents whose names begin with a prefix. Each object with
     * the prefix must be a document. In one that a client creates, they must have their defaults. A client can delete a document only while they have their defaults.
     *
     * <p>A path such as {@code "lines.price"} protects a component of each item of a list that merges by id, or of each value of a map that
     * merges by key. Clients can change the other components and move the items. They can add or remove an item only while the protected
     * component has its default. If a document still stores such a list as whole values, clients cannot change that list until the server
     * has {@linkplain org.crdt4j.document.RecordList#convert converted} it.
     *
     * @param components names of components of the record, with dots for those of nested records and of items: {@code "price"}, {@code
     *     "customer.discount"}, {@code "lines.price"}
     * @throws IllegalArgumentException if there are none, if the record lacks one, or if one is part of a record that is stored as a whole
     *     value, such as an item of a list without ids
     */
    static <U> UploadRule<U> readOnly(String prefix, Class<?> type, String... components) {
        return new ReadOnlyRule<>(prefix, type, List.of(components));
    }
}
