// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.year;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.crdt4j.replica.Replica;

/** Changes that keep the amount of live data the same. Each step adds something new, and removes what an earlier step has added. */
final class Churn {

    private static final int LIVE = 200;
    private static final int ACCOUNTS = 20;
    private static final String WORD = "lorem ";

    private final Random random;
    private int step;

    Churn(Random random) {
        this.random = random;
    }

    void step(Replica replica) {
        int added = step++;
        int removed = added - LIVE;
        replica.map("sessions").put("session-" + added, "of somebody");
        replica.counterMap("views").increment("page-" + added);
        replica.expiringMap("leases").put("lease-" + added, "holder", Duration.ofDays(1));
        replica.update(tx -> {
            tx.counter("cart/" + added).increment();
            tx.counter("account/" + random.nextInt(ACCOUNTS)).decrement();
        });
        if (removed >= 0) {
            replica.map("sessions").remove("session-" + removed);
            replica.counterMap("views").remove("page-" + removed);
            replica.counter("cart/" + removed).delete();
        }
        editTexts(replica);
        editLists(replica, added);
    }

    private void editTexts(Replica replica) {
        var text = replica.text("notes");
        text.insert(random.nextInt(text.length() + 1), WORD);
        if (text.length() > LIVE * WORD.length()) {
            int start = random.nextInt(text.length() - WORD.length());
            text.delete(start, start + WORD.length());
        }
        var page = replica.richText("page");
        page.append(WORD);
        page.markExactly(page.length() - WORD.length(), page.length() - 1, "bold", true);
        if (page.length() > LIVE * WORD.length()) {
            page.delete(0, WORD.length());
        }
    }

    private void editLists(Replica replica, int added) {
        var queue = replica.<Integer>list("queue");
        queue.add(added);
        if (queue.size() > LIVE) {
            queue.remove(0);
        }
        var board = replica.<Integer>movableList("board");
        if (board.size() < LIVE) {
            board.add(added);
        } else {
            board.move(random.nextInt(LIVE), random.nextInt(LIVE));
        }
    }

    /** Returns what a replica shows. */
    static List<Object> values(Replica replica) {
        return List.of(
                replica.names(),
                replica.map("sessions").snapshot(),
                replica.counterMap("views").snapshot(),
                replica.text("notes").toString(),
                replica.richText("page").passages(),
                replica.list("queue").snapshot(),
                replica.movableList("board").snapshot());
    }

    /** Returns the keys of the sessions that were added and not removed. */
    List<String> liveSessions() {
        return IntStream.range(step - LIVE, step)
                .mapToObj(key -> "session-" + key)
                .toList();
    }
}
