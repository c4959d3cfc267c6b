// SPDX-License-Identifier: Apache-2.0
/** What must be found. */
package org.crdt4j.stress.broken;
