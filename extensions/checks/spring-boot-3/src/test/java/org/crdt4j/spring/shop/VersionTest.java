// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.shop;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringBootVersion;

/** The other tests of this module mean something only on the older Spring Boot. */
final class VersionTest {

    @Test
    void springBoot_isOfVersion3() {
        assertTrue(SpringBootVersion.getVersion().startsWith("3.5."), SpringBootVersion::getVersion);
    }
}
