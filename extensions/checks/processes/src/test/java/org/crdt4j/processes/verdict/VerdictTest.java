// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.messages.Report;
import org.crdt4j.processes.model.SpaceName;
import org.junit.jupiter.api.Test;

/** A check that finds nothing is worth something only if it finds what is wrong. These histories are made up. */
final class VerdictTest {
    private static final Author SERVER = new Author("server1.1", "server1", true);
    private static final Author CLIENT = new Author("ann.1", "ann", false);

    private final Ledger ledger = new Ledger();

    @Test
    void confirmedChangeThatIsGone_isExcusedOnlyByAFailoverOfItsTime() {
        confirm(SERVER, SpaceName.SHARED_1, 10, 20);
        assertBroken(Set.of("x"));
        ledger.lostCommits(new Period(21, 30));
        assertBroken(Set.of(), Promise.DURABLE);
        ledger.lostCommits(new Period(15, 16));
        assertBroken(Set.of());
    }

    @Test
    void client_mustBringItsChangeBackAfterAFailover_unlessItsFileWasRestored() {
        confirm(CLIENT, SpaceName.SHARED_1, 10, 20);
        ledger.lostCommits(new Period(15, 30));
        assertBroken(Set.of(), Promise.DURABLE);
        ledger.undoneFile("ann", new Period(5, 40));
        assertBroken(Set.of());
    }

    @Test
    void changeOnADevice_mustOutliveAKill() {
        make(CLIENT, SpaceName.SHARED_1, 10);
        ledger.ended(CLIENT, Ledger.Ending.KILLED);
        assertBroken(Set.of());
        report(CLIENT, 11, Report.Type.SAVED_ON_DEVICE, "x");
        assertBroken(Set.of(), Promise.DURABLE);
    }

    @Test
    void droppedChange_mustReachOnLost_alsoWhenTheProcessCloses() {
        make(SERVER, SpaceName.SHARED_1, 10);
        ledger.ended(SERVER, Ledger.Ending.CLOSED);
        assertBroken(Set.of(), Promise.LOSS_IS_REPORTED);
        report(SERVER, 11, Report.Type.LOST, "SHARED_1", "FENCED", "w,x");
        assertBroken(Set.of());
    }

    @Test
    void changesThatMustNotBeStored_areFound() {
        assertBroken(Set.of("x"), Promise.NOTHING_INVENTED);
        make(CLIENT, SpaceName.READ_ONLY, 10);
        assertBroken(Set.of("x"), Promise.ACCESS);
        report(CLIENT, 11, Report.Type.ROLLED_BACK, "x");
        assertBroken(Set.of("x"), Promise.NOTHING_INVENTED);
    }

    @Test
    void deletion_removesWhatWasConfirmedBefore_andNothingThatBeganAfter() {
        confirm(SERVER, SpaceName.DELETED, 10, 20);
        ledger.deleted(new Period(1, 9));
        assertBroken(Set.of(), Promise.DURABLE);
        ledger.deleted(new Period(21, 22));
        assertBroken(Set.of());
        assertBroken(Set.of("x"), Promise.DELETION_LASTS);
    }

    @Test
    void failover_excusesOnlyWhatItCanCause() {
        ledger.lostCommits(new Period(10, 20));
        ledger.violated(Promise.NOT_OVERSOLD, "after it", new Period(30, 30));
        ledger.violated(Promise.VISIBLE, "during it", new Period(5, 15));
        ledger.violated(Promise.NEVER_GOES_BACK, "before it", new Period(5, 5));
        ledger.violated(Promise.VISIBLE, "after it", new Period(21, 22));
        ledger.violated(Promise.READ_TOKEN, "during it", new Period(15, 15));
        assertBroken(Set.of(), Promise.NEVER_GOES_BACK, Promise.VISIBLE, Promise.READ_TOKEN);
    }

    private void make(Author author, SpaceName space, long time) {
        report(author, time, Report.Type.BEGUN, "x", space.name());
        report(author, time, Report.Type.MADE, "x");
    }

    private void confirm(Author author, SpaceName space, long begun, long confirmed) {
        make(author, space, begun);
        report(author, confirmed, Report.Type.CONFIRMED, "x");
    }

    private void report(Author author, long time, Report.Type type, String... fields) {
        ledger.add(
                author,
                Report.parse(new Report(time, type, List.of(fields)).toLine()).orElseThrow());
    }

    private void assertBroken(Set<String> stored, Promise... expected) {
        assertEquals(
                List.of(expected),
                ledger.judge(stored).stream().map(Violation::promise).toList());
    }
}
