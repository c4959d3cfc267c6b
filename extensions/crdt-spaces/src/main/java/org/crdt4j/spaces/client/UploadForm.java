// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

/** The form of the next upload of a space. It differs from the usual one only after a refusal. */
enum UploadForm {

    /** A server that can have a rule gets the changes as they were made, and any other gets them joined. */
    USUAL,

    /** The server could not read joined changes. It can name the unreadable ones if it gets them as they were made. */
    AS_MADE,

    /** A rule has refused one of several parts. The server gets them as one, so that one answer and one step handle all refusals. */
    LARGE_PARTS,

    /** The changes were refused as they were made. The present state may pass, since it lacks the values that were removed. */
    STATE
}
