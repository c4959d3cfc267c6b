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
 * is asked again if an object that it has used changes meanwhile, so it should have no side effects. A verdict counts only if all that the rule
 * has read is from one moment. Several threads call it at once. It holds no lock and may block, which delays only that client. Reading a tree or
 * a Yjs document in {@code before()} copies that object.
 *
 * <p>{@code after()} shows the result of the merge. If an assignment of the user loses to a newer one, the rule sees the newer value, and the
 * user's value is stored behind it. The rule sees that value if a later upload would make it visible, such as a removal whose author had
 * received only the newer one. A removal by the server's own code makes it visible without a check.
 *
 * <p>Each server asks about the space as it has it. So changes that are valid alone can be invalid together if several servers take them at once.
 *
 * <p>What clients upload again after a restore of the database was accepted before, and is not checked again.
 *
 * <p>Sometimes a device cannot send its changes one by one, and sends the content that results from them as one state. The server then judges
 * each object together with those that a transaction has changed with it, and a refusal sets aside all unsent changes of these objects. It sets
 * aside those of the whole space if the client or the server is older than release 0.6.0, if transactions link more than 65,536 objects, or if
 * the device cannot separate them from held-back content or from what a restore has lost. A value that the server cannot take is not held back,
 * and neither is a change of an object whose initial content is refused. A value that was held back before delays a state only if the state has
 * other changes of its object. A device sends a state in these cases:
 *
 * <ul>
 *   <li>The unsent changes exceed both 16 MiB and four times the size of the space.
 *   <li>One update of an object is larger than a message of the codec.
 *   <li>A snapshot has merged changes from before the first sign-in. Even without one, changes of that time that were stored together are one
 *       change.
 *   <li>The changes follow a stored write that is dated more than a minute ahead of the server's clock.
 * </ul>
 *
 * <p>If the rule accepts the combined effect, no listener hears a value that a later change of the upload has replaced or removed. Most
 * types do not store it either, but an operation-based object stores and sends each operation, and some types keep what was removed.
 *
 * <p>A check costs what the upload changes and what the rule reads. After a refusal, the device reads its log of the space and
 * rebuilds the objects with unsent changes, so many refusals among thousands of such changes can take seconds.
 *
 * <p>Rules cost two more small writes to the database for each accepted upload, and one row in the space for each
 * device that has had a refusal. If a server dies during an upload, the device may learn of a refusal only after 30
 * seconds.
 *
 * <p>A rule does not see an edit of an item that was removed meanwhile, or a reply in a feed whose parent is missing.
 * No rule is asked when the feed later shows that reply. An operation-based type of the application has to combine its
 * reports in {@code inOneReport}, unless it extends {@code KernelCrdt} or is a {@code PureOperationLog}.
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
     * <p>The rule also refuses a field that has the name of a component but is of another kind, except inside lists and maps.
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
     * <p>A path may lead through several lists, maps and nested records. A client can remove what contains an item only while the protected
     * component has its default. A list without ids stores each item as one value, so let it merge by id, or protect the whole list.
     *
     * <p>The rule refuses a write to a protected component even if the value would not change because the server has written a later one. It
     * also refuses writes to items inside a protected list or map, and writes that use an earlier name of the component.
     *
     * <p>The rule cannot tell the deletion of a document from the removal of single fields if the deletion arrives as a state or from a client
     * of release 0.3.0. If the server has written all protected components since the device last received them, such a deletion is accepted, and
     * removes the other fields.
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
