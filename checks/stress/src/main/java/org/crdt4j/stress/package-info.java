// SPDX-License-Identifier: Apache-2.0
/** Two threads meet at a replica; each class says what may come of it, and jcstress tries it some hundred thousand times. */
package org.crdt4j.stress;
