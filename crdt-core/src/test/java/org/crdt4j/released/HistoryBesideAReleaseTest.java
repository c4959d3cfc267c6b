// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Release 0.3.0 ignored the history of a record in documents. A program with such a history keeps its values after the upgrade. */
@Tag("older")
@Tag("thresholds")
class HistoryBesideAReleaseTest {
    private final AnyJobs released = ReleasedVersion.V0_3_0.start(AnyJobs.class, JobsProgram.class);
    private final AnyJobs notUpgraded = ReleasedVersion.V0_3_0.start(AnyJobs.class, JobsProgram.class);
    private final AnyJobs today = new JobsProgram();

    private void exchange() {
        today.receive(released.messages());
        released.receive(today.messages());
    }

    private void assertSame(AnyJobs expected, AnyJobs actual, String document) {
        assertEquals(expected.record(document), actual.record(document), document);
        assertEquals(expected.locationByPath(document), actual.locationByPath(document), document);
    }

    @Test
    void documentOfTheRelease_hasTheSameRecordPathsAndPlainValues() {
        for (int job = 0; job < JobsProgram.JOBS; job++) {
            released.write("job " + job, job);
            exchange();

            assertSame(released, today, "job " + job);
            assertEquals(released.plain("job " + job), today.plain("job " + job));
        }
    }

    @Test
    void documentWithANewName_isChangedAsTheReleaseWouldChangeIt() {
        for (int first = 0; first < JobsProgram.JOBS - 1; first++) {
            for (int second = 0; second < JobsProgram.JOBS; second++) {
                String document = "job " + first + ", then " + second;
                notUpgraded.write(document, first);
                notUpgraded.write(document, second);
                released.write(document, first);
                exchange();
                today.write(document, second);
                exchange();

                assertSame(notUpgraded, today, document);
                assertSame(notUpgraded, released, document);
                /* That release knows no notes, so it shows the mark of a record as a field, with its layout. */
                String withoutMark = released.plain(document).replaceFirst("#copy:@written=\\[[^]]*], ", "");
                assertEquals(withoutMark, today.plain(document), document);
                String expected = notUpgraded.plain(document);
                if (first != second && !expected.contains("active=")) {
                    expected = "{active=false, " + expected.substring(1); // the release leaves out a written false
                }
                /* A document without the mark keeps a cleared register as null, so that it does not look deleted. */
                assertEquals(expected, today.plain(document).replaceAll("\\w+=null, ", ""), document);
            }
        }
    }

    @Test
    void newDocument_hasTheSameRecordAndPathsAsAtTheRelease() {
        for (int job = 0; job < JobsProgram.JOBS; job++) {
            String document = "job " + job;
            notUpgraded.write(document, job);
            today.write(document, job);

            assertEquals(notUpgraded.visitByPath(document), today.visitByPath(document), document);
            assertSame(notUpgraded, today, document);
        }
    }

    @Test
    void renamedRegisterOfANewDocument_isSharedWithTheRelease() {
        today.write("job", 0);
        exchange();
        assertSame(released, today, "job");
        assertEquals("Optional[Cork]", today.locationByPath("job"));

        today.moveByPath("job", "Oslo");
        exchange();
        assertSame(released, today, "job");
        assertEquals("Optional[Oslo]", released.locationByPath("job"));

        released.write("job", 4);
        exchange();
        assertSame(released, today, "job");
        assertEquals("Optional.empty", today.locationByPath("job"));
    }
}
