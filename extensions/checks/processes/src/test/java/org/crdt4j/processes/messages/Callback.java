// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.messages;

/** The kinds of application code that the library calls. */
public enum Callback {
    SERVER_LISTENER,
    SERVER_CONFIRMATION,
    AUTHENTICATOR,
    ACCESS_RULE,
    CLIENT_LISTENER,
    CLIENT_CONFIRMATION,
    STATUS_LISTENER,
    PRESENCE_LISTENER,
    TOKEN_SUPPLIER,
    ON_LOST
}
