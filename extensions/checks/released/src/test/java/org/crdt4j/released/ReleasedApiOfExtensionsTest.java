// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

/** Compares the API of the extensions with the records in the folder {@code api} of this module. */
final class ReleasedApiOfExtensionsTest extends ReleasedApiTest {}
