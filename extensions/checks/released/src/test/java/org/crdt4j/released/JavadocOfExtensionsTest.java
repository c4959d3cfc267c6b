// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

/** Everything public of the extensions has a summary. */
final class JavadocOfExtensionsTest extends JavadocTest {}
