// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Forms with another line break are applied beside a peer of an earlier release. */
final class FormsAcrossVersionsTest {

    private static final String SHOWN = "tea\njam\noil\n";

    @Test
    @Tag("slow")
    void secondForm_followsTheConversionOfAnOldPeer() {
        try (AnyForms old = ReleasedVersion.last().start(AnyForms.class, FormsProgram.class);
                AnyForms today = new FormsProgram()) {
            old.edit("", SHOWN);
            old.edit(SHOWN, "tea 2 kg\r\njam\r\noil\r\n");
            today.receive(old.messages());

            today.edit(SHOWN, "tea\r\noil\r\nrice\r\n");

            assertBothHave("tea 2 kg\r\noil\r\nrice\r\n", old, today);
        }
    }

    @Test
    @Tag("slow")
    void conversion_keepsTheConcurrentEditOfAnOldPeer() {
        try (AnyForms old = ReleasedVersion.last().start(AnyForms.class, FormsProgram.class);
                AnyForms today = new FormsProgram()) {
            old.edit("", SHOWN);
            today.receive(old.messages());

            today.edit(SHOWN, "tea\r\noil\r\nrice\r\n");
            old.edit(SHOWN, "green tea\njam\noil\n");

            assertBothHave("green tea\r\noil\r\nrice\r\n", old, today);
        }
    }

    private static void assertBothHave(String expected, AnyForms old, AnyForms today) {
        old.receive(today.messages());
        today.receive(old.messages());
        assertEquals(expected, old.value());
        assertEquals(expected, today.value());
    }
}
