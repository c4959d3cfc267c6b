// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import org.crdt4j.causality.ReplicaId;

/** A new event that its author pushes immediately, whether it is already encoded or not. */
public interface PushedEvent {

    /** The replica that made it. */
    ReplicaId origin();

    /** Its first number. */
    long first();

    /** Its last number. */
    long last();

    /** Its approximate size in memory, in bytes. */
    long length();

    /** The event as a message. */
    Message.AnyPush written();
}
