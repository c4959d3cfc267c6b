// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.crdt4j.document.MergeById;
import org.crdt4j.replica.inspect.HeapSize;
import org.junit.jupiter.api.Test;

/** What indexes, live pages and the listeners of a table allocate and keep. None of it may grow with the table, except for the first read. */
final class IndexCostsTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int RECORDS = 2_000;

    private final Replica replica = Replica.builder("here").open();
    private final ReplicatedTable<Integer, Ticket> tickets = Ticket.table(replica);

    private static long bytesOf(Runnable work) {
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 10; round++) {
            long before = THREADS.getCurrentThreadAllocatedBytes();
            work.run();
            least = Math.min(least, THREADS.getCurrentThreadAllocatedBytes() - before);
        }
        return least;
    }

    private static void assertAtMost(long most, long bytes, String what) {
        assertTrue(bytes <= most, what + " takes " + bytes + " bytes, more than " + most);
    }

    private void write() {
        tickets.at(7).update(it -> it.ranked(it.rank() ^ 1));
    }

    @Test
    void writesAndPages_costWhatHasChanged() {
        var index = Ticket.filled(replica, RECORDS).index(Ticket::agent, Ticket.BY_RANK);
        long write = bytesOf(this::write);
        Runnable page = () ->
                assertEquals(50, List.copyOf(index.get("ann").subList(0, 50)).size());
        assertAtMost(2_800, bytesOf(page), "a page");
        assertAtMost(200, bytesOf(this::write) - write, "a write beside an index");
        long both = bytesOf(() -> {
            write();
            page.run();
        });
        assertAtMost(20_000, both - write, "a page after a write");

        index.onChange("ann", 50, _ -> {});
        long live = bytesOf(this::write);
        assertAtMost(20_000, live - write, "a live page");
        IntStream.range(0, 1_000).forEach(agent -> index.onChange("agent " + agent, 50, _ -> {}));
        assertAtMost(400, bytesOf(this::write) - live, "1,000 pages of other keys");
    }

    @Test
    void theListenersOfATable_shareItsDocuments_andVisitNoneWhenTheyComeAndGo() {
        Ticket.filled(replica, RECORDS);
        List<Integer> heard = new ArrayList<>();
        tickets.onChange((id, _) -> heard.add(id));
        assertAtMost(2_000, bytesOf(() -> tickets.onChange((_, _) -> {}).close()), "a further listener");
        write();
        assertEquals(List.of(7), heard);
    }

    @Test
    void theHeapOfIndexes_isMeasuredApartFromTheData_andEstimatedForAHost() {
        var index = Ticket.filled(replica, RECORDS).index(Ticket::agent, Ticket.BY_RANK);
        Supplier<HeapSize.Sizes> sizes =
                () -> replica.parts().lock().reading(() -> HeapSize.withIndexes(replica.state()));
        assertEquals(0, sizes.get().indexes());
        long unused = replica.state().takeKeptBytes();

        assertEquals(RECORDS, index.get("ann").size());
        long measured = sizes.get().indexes();
        assertEquals(ReplicaHeap.of(replica), sizes.get().data());
        assertTrue(measured > 150L * RECORDS, "only " + measured);
        assertAtMost(600, measured / RECORDS, "a record in an index");
        long estimated = replica.state().takeKeptBytes();
        assertTrue(estimated > measured / 2 && estimated < 2 * measured, estimated + " for " + measured);
        assertEquals(RECORDS, index.get("ann").size()); // also keeps the index alive until here
    }

    record Comment(int id, String text) {
        static final AtomicInteger BUILT = new AtomicInteger();

        Comment {
            BUILT.incrementAndGet();
        }
    }

    record Topic(String title, @MergeById("id") List<Comment> comments) {}

    @Test
    void aChangeOfALargeRecord_buildsOnlyWhatDiffers_forAllIndexes() {
        var topics = replica.table("topic", Integer.class, Topic.class);
        topics.at(1)
                .create(new Topic(
                        "first",
                        IntStream.range(0, 200)
                                .mapToObj(id -> new Comment(id, "text"))
                                .toList()));
        var indexes =
                List.of(topics.index(Topic::title), topics.index(Topic::title, Comparator.comparing(Topic::title)));
        for (int round = 0; round < 4; round++) {
            String title = "title " + round;
            replica.document("topic/1").update(it -> {
                it.at("title").assign(title);
                it.at("comments").records(Comment.class, "id").update(5, _ -> new Comment(5, title));
            });
            Comment.BUILT.set(0);
            for (var index : indexes) {
                assertEquals(
                        title, index.get(title).getFirst().comments().get(5).text());
            }
            assertEquals(round < 2 ? 200 : 1, Comment.BUILT.get(), "round " + round);
        }
    }
}
