// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

/**
 * Marks a window of events whose content is sent by itself, ahead of later events. A store leaves out the effects of later events that would
 * be misread without them.
 */
public interface AsMade {}
