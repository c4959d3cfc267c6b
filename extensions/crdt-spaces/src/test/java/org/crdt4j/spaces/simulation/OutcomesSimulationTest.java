// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each change of a device has one true outcome, whichever {@link Feature}s and types meet. {@link Finding.Kind} lists what is checked, and
 * {@link Seeds} and {@link Draw} have the properties that select stories. A single seed that fails is shortened to the steps that it needs.
 * The seed decides what happens when; identities are drawn by the product, so a rare failure may need some runs.
 *
 * <p>Each edit writes a number of its own, so it can be found at the server and in work that was set aside.
 */
@Tag("long")
@Tag("simulation")
@Tag("scale-10")
final class OutcomesSimulationTest {

    private static final Path TRACES = Path.of("target", "simulation");

    /** A call that waits for another thread never returns in a simulation. */
    private static final Duration HANGING = Duration.ofMinutes(10);

    private record Failure(Throwable cause, List<String> steps, List<String> trace) {

        String kind() {
            return cause instanceof Finding finding
                    ? finding.kind.name()
                    : cause.getClass().getSimpleName();
        }
    }

    private final Logger log = Logger.getLogger("org.crdt4j");
    private final Level level = log.getLevel();
    private final Map<String, Integer> counts = new TreeMap<>();

    @BeforeEach
    void silenceTheMishaps() {
        log.setLevel(Level.OFF);
    }

    @AfterEach
    void restoreTheLog() {
        log.setLevel(level);
    }

    @Test
    void eachChangeHasOneTrueOutcome() throws IOException {
        Seeds seeds = Seeds.orScaled(100);
        Map<String, List<Long>> failed = new TreeMap<>();
        for (long seed = seeds.first(); seed <= seeds.last(); seed++) {
            Optional<Failure> found = tell(seed, step -> true);
            if (found.isPresent()) {
                Failure failure = seeds.isSingle() ? shortened(seed, found.get()) : found.get();
                failed.computeIfAbsent(failure.kind(), kind -> new ArrayList<>())
                        .add(seed);
                System.out.println("-Dcrdt4j.seed=" + seed + ": " + failure.cause);
                Files.write(Files.createDirectories(TRACES).resolve("outcomes-" + seed + ".txt"), failure.trace);
                if (seeds.isSingle()) {
                    throw new AssertionError(String.join("\n", failure.steps), failure.cause);
                }
            }
        }
        System.out.println(seeds.count() + " stories from seed " + seeds.first() + ": " + counts);
        assertEquals(Map.of(), failed, "the seeds that have failed, by their finding");
        if (!seeds.areChosen()) {
            assertTrue(counts.get("stored changes") > 20 * seeds.count(), "nearly nothing is stored");
            assertTrue(counts.get("pieces of work") > seeds.count(), "nearly nothing is set aside");
            assertTrue(counts.get("values removed before a visit") > seeds.count(), "nearly nothing is removed");
            assertTrue(counts.containsKey("changes kept in a failover"), "no change waits in a failover");
            assertTrue(counts.getOrDefault("shutdowns in a failover", 0) > 0, "nothing is closed in a failover");
        }
    }

    /** In this story, refused uploads of a state repeat a whole tree, and a rule later refuses earlier edits of that tree. */
    @Test
    void refusedWorkLacksTheTreeThatAnUploadHasRepeated() {
        assertEquals(Optional.empty(), tell(new Draw(768, false), step -> true).map(Failure::cause));
    }

    /** In this story, the first upload after a sign-in is a state that has refused initial content and a valid change of its object. */
    @Test
    void aChangeInAStateIsRefusedWithItsInitialContent() {
        assertEquals(
                Optional.empty(),
                tell(new Draw(415_087_236, false), step -> true).map(Failure::cause));
    }

    /** In these steps, a refused state with overwritten initial content reaches the server again after its changes were withdrawn. */
    @Test
    void aRepeatedStateStoresNoEmptiedInitialContent() {
        assertEquals(
                Optional.empty(),
                tell(770_000_101, Set.of(10, 14, 15, 18, 29)::contains).map(Failure::cause));
    }

    /** In these steps, a rule refuses a state with a counter from before the sign-in, to which another user has added. */
    @Test
    void refusedWorkFromBeforeASignInLacksTheAmountsOfOthers() {
        assertEquals(
                Optional.empty(),
                tell(770_000_114, Set.of(1, 2, 8, 10, 12)::contains).map(Failure::cause));
    }

    /** In these steps, a device brings back an element of the server and its own removal of it after a restore. */
    @Test
    void aRemovalReturnsWithItsElementAfterARestore() {
        assertEquals(
                Optional.empty(),
                tell(780_000_175, Set.of(8, 9, 11, 12, 13, 20, 21, 45)::contains)
                        .map(Failure::cause));
    }

    /** In these steps, the application discards two pieces of work, and the device takes a step between the two calls. */
    @Test
    void discardingOnePieceOfWorkLeavesTheOtherOneAsItIs() {
        assertEquals(
                Optional.empty(),
                tell(780_000_192, Set.of(29, 34, 35, 36, 72)::contains).map(Failure::cause));
    }

    /** In these steps, a closing server removes what has expired, and only then finds that a standby has replaced its database. */
    @Test
    void aClosingServerStoresItsLastChangesAfterAFailover() {
        Set<Integer> steps = Set.of(0, 4, 11, 13, 14, 17, 18, 19, 32, 34, 38, 39, 41, 43, 45, 47, 52);
        assertEquals(Optional.empty(), tell(780_000_357, steps::contains).map(Failure::cause));
    }

    /** In this story, a user edits refused initial content again before the rest of the first state has gone up. */
    @Test
    void aSecondRefusalOfAStateLeavesItsOtherObjects() {
        assertEquals(Optional.empty(), tell(780_000_626, step -> true).map(Failure::cause));
    }

    /** In these stories, a rule refuses a first upload twice, the second time with a confirmation set or a tree that others have changed. */
    @Test
    void workOfASecondRefusalLacksTheContentOfOthers() {
        assertEquals(Optional.empty(), tell(790_000_991, step -> true).map(Failure::cause));
        assertEquals(Optional.empty(), tell(790_001_157, step -> true).map(Failure::cause));
    }

    /** In these steps, a held-back post answers one in another piece of work. */
    @Test
    void workShowsPostsThatAnswerThoseOfOtherWork() {
        assertEquals(
                Optional.empty(),
                tell(800_000_073, Set.of(4, 5, 10, 12)::contains).map(Failure::cause));
    }

    /** In these steps, a restore loses a forbidden value and its removal. A change of the server, or a restart, lies between the two. */
    @Test
    void noListenerHearsAReplacedValueAfterARestore() {
        assertEquals(
                Optional.empty(),
                tell(780_000_212, Set.of(2, 3, 9, 20)::contains).map(Failure::cause));
        assertEquals(
                Optional.empty(),
                tell(790_000_031, Set.of(21, 47, 67, 70, 72, 73)::contains).map(Failure::cause));
    }

    /** In these steps, work is held back when it returns after a revocation, and a rule then refuses a newer write of its key. */
    @Test
    void returnedWorkUnderANewIdentityRemovesNoNewerWrite() {
        assertEquals(
                Optional.empty(),
                tell(820_000_673, Set.of(29, 42, 48, 49, 56, 60, 67)::contains).map(Failure::cause));
    }

    /** In these steps, a user clears initial content before the sign-in, and a rule refuses a later change of that object. */
    @Test
    void clearedInitialContentLetsAStateBeRefusedInPart() {
        assertEquals(
                Optional.empty(),
                tell(820_000_844, Set.of(2, 3, 9, 20)::contains).map(Failure::cause));
    }

    /** In these steps, an item is inserted beside a held-back one and refused, and the device then takes further steps. */
    @Test
    void aHeldBackItemOutlastsTheRefusalOfItsLaterNeighbour() {
        Set<Integer> steps = Set.of(2, 4, 60, 61, 69, 70, 71, 72, 79);
        assertEquals(Optional.empty(), tell(820_001_226, steps::contains).map(Failure::cause));
    }

    /** In this story, a change of the user replaces two held-back pieces while the user discards the first one. */
    @Test
    void workThatIsReplacedWhileItIsDiscardedIsNotLost() {
        assertEquals(Optional.empty(), tell(830_000_065, step -> true).map(Failure::cause));
    }

    /** In these steps, a user adds an item that is too large, edits it, and removes it in a change that is held back. */
    @Test
    void anEditOfAHeldBackItemIsNotConfirmedWithoutThatItem() {
        assertEquals(
                Optional.empty(),
                tell(830_000_368, Set.of(12, 14, 16, 21)::contains).map(Failure::cause));
    }

    /** In these steps, a rule refuses a write, and later an older one of the same field that has returned after a revocation. */
    @Test
    void returnedWorkHidesNoNewerValueThatWasRefused() {
        assertEquals(
                Optional.empty(),
                tell(830_001_322, Set.of(47, 49, 51, 54, 55, 57)::contains).map(Failure::cause));
    }

    /** In these steps, a user writes a field, loses access, sets the date back and writes that field again at once. */
    @Test
    void aWriteWithAnEarlierDateWinsAgainstRevokedWork() {
        Set<Integer> steps = Set.of(0, 1, 11, 22, 30, 32, 41, 43, 51, 52, 53, 61, 65, 69, 72);
        assertEquals(Optional.empty(), tell(830_001_481, steps::contains).map(Failure::cause));
    }

    /** In this story, a user makes an operation while the date is set forward, loses access, and writes that register again. */
    @Test
    void anOperationWinsAgainstRevokedWorkThatIsDatedInTheFuture() {
        assertEquals(Optional.empty(), tell(830_001_509, step -> true).map(Failure::cause));
    }

    /** In these steps, held-back writes of a field move behind two newer ones, of which a rule refuses the second. */
    @Test
    void heldBackWritesRemoveNoNewerValueAfterARefusal() {
        Set<Integer> steps = Set.of(2, 3, 4, 5, 6, 7, 8, 9, 20, 21, 22, 23, 34, 35, 38, 39, 74);
        assertEquals(Optional.empty(), tell(840_000_400, steps::contains).map(Failure::cause));
    }

    /** In these steps, an object expires before the sign-in, after it has been changed with each of two objects of a refused transaction. */
    @Test
    void aTransactionInAStateStaysWholeAfterAnotherObjectHasExpired() {
        assertEquals(
                Optional.empty(),
                tell(840_000_836, Set.of(4, 5, 19, 22, 23)::contains).map(Failure::cause));
    }

    private Optional<Failure> tell(long seed, IntPredicate isTaken) {
        return tell(new Draw(seed), isTaken);
    }

    private Optional<Failure> tell(Draw draw, IntPredicate isTaken) {
        try (OutcomeStory story = new OutcomeStory(draw, counts)) {
            try {
                assertTimeoutPreemptively(HANGING, () -> story.tell(isTaken));
                return Optional.empty();
            } catch (AssertionError | RuntimeException cause) {
                return Optional.of(new Failure(cause, story.steps(), story.trace()));
            }
        }
    }

    /** Leaves steps out for as long as the story fails in the same way, and then tells it once more with the log of the library. */
    private Failure shortened(long seed, Failure whole) {
        Failure shortest = whole;
        BitSet skipped = new BitSet();
        for (int length : new int[] {40, 20, 10, 5, 2, 1, 1}) {
            for (int end = OutcomeStory.STEPS; end > 0; end -= length) {
                BitSet more = (BitSet) skipped.clone();
                more.set(end - length, end);
                Optional<Failure> again = more.equals(skipped) ? Optional.empty() : tell(seed, step -> !more.get(step));
                if (again.isPresent() && again.get().kind().equals(whole.kind())) {
                    shortest = again.get();
                    skipped.or(more);
                }
            }
        }
        log.setLevel(level);
        return tell(seed, step -> !skipped.get(step)).orElse(shortest);
    }
}
