// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;

/** Each difference that this module lists has its upgrade step. */
final class ListedDifferencesOfExtensionsTest extends ListedDifferencesTest {
    @Override
    Path upgradePage() {
        return Path.of("../../docs/upgrade.md");
    }
}
