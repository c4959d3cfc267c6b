// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

/** Runs the whole programs in the folder {@code programs} of this module. */
final class ProgramsOfExtensionsTest extends ProgramsTest {}
