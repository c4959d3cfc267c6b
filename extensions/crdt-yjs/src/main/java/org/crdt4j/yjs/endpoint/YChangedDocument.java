// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Set;
import org.crdt4j.yjs.YDocument;

/** A document that has changed and then been quiet, see {@link YEditors.Builder#onChanged}. Not thread-safe. */
public final class YChangedDocument {

    private final String name;
    private final long version;
    private final YDocument content;
    private final boolean isDeleted;
    private final boolean isEdited;
    private final Set<String> authors;

    YChangedDocument(String name, long version, YDocument content, boolean isEdited, Set<String> authors) {
        this.name = name;
        this.version = version;
        this.content = content;
        this.isDeleted = FirstContent.isUnwritten(content);
        this.isEdited = isEdited;
        this.authors = authors;
    }

    /** {@return the name that pages give to their provider} */
    public String name() {
        return name;
    }

    /**
     * {@return a number that grows with each stored change of the document, also with its deletion} Keep it with your copy, and ignore a call
     * with a lower one: a write that has timed out may still arrive after that of the next call. It goes back only with the database of the
     * documents, as after a restore.
     */
    public long version() {
        return version;
    }

    /** {@return a copy of the document as it is stored} Changing the copy has no effect. */
    public YDocument content() {
        return content;
    }

    /** {@return whether the document or its space was deleted, and has got no content since} A document whose users have deleted all its text still exists. */
    public boolean isDeleted() {
        return isDeleted;
    }

    /**
     * {@return whether the content has an edit of a user, of Java code or of an import} Write the content back to where the first content came
     * from only if it has. This is false for a deleted document, and for one that has only got its first content again since a deletion.
     */
    public boolean isEdited() {
        return isEdited;
    }

    /**
     * {@return the users who have edited the document since the last call that returned, sorted} An import and the changes of Java
     * code have no author.
     */
    public Set<String> authors() {
        return authors;
    }

    @Override
    public String toString() {
        return "YChangedDocument[" + name + (isDeleted ? ", deleted]" : "]");
    }
}
