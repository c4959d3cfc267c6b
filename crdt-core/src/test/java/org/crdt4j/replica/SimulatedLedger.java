// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.set.AddWinsSet;

/**
 * Accounts that are only ever changed together: money moves from one to another, and a change of one list of names is a change of the
 * other. An entry of the journal, which builds on the entry before it, is counted in the same transaction. So the sum of all accounts is
 * zero, both lists are equal, and the count is right, at every replica after every message, or something was applied half.
 *
 * <p>No check relates an object that becomes empty to one that does not. That is a limit of the promise: once the empty object is dropped, a
 * scan may show the rest of the transaction at another moment.
 */
final class SimulatedLedger {

    private static final int ACCOUNTS = 4;
    private static final List<String> LISTS = List.of("ledger-left", "ledger-right");
    private static final String JOURNAL = "ledger-journal";
    private static final String ENTRIES = "ledger-entries";

    /** The names of the types of its objects. */
    static final Set<String> TYPES = Set.of(
            ResettableCounter.type().name(),
            AddWinsSet.type().name(),
            Sequence.type().name());

    private static String account(int number) {
        return "ledger-" + number;
    }

    void act(Replica replica, RandomGenerator random) {
        boolean fails = random.nextInt(6) == 0;
        try {
            replica.update(tx -> {
                if (random.nextBoolean()) {
                    move(tx, random);
                }
                fail(fails && random.nextBoolean());
                if (random.nextBoolean()) {
                    changeLists(tx, random);
                }
                if (random.nextBoolean()) {
                    tx.<Integer>list(JOURNAL).add(random.nextInt(100));
                    tx.counter(ENTRIES).increment();
                }
                fail(fails);
            });
            check(!fails, "an update that throws says nothing");
        } catch (Undone undone) {
            check(fails, "an update that goes well throws");
        }
    }

    private static final class Undone extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static void fail(boolean fails) {
        if (fails) {
            throw new Undone();
        }
    }

    private static void move(Transaction tx, RandomGenerator random) {
        int from = random.nextInt(ACCOUNTS);
        int to = (from + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS;
        int amount = 1 + random.nextInt(9);
        tx.counter(account(from)).decrement(amount);
        tx.counter(account(to)).increment(amount);
    }

    private static void changeLists(Transaction tx, RandomGenerator random) {
        int name = random.nextInt(8);
        boolean adds = random.nextInt(3) > 0;
        for (String list : LISTS) {
            ReplicatedSet<Integer> names = tx.set(list);
            if (adds) {
                names.add(name);
            } else {
                names.remove(name);
            }
        }
    }

    /** Whether the replica has the types of all accounts and lists. */
    static boolean isReadable(Replica replica) {
        try {
            balances(replica);
            lists(replica);
            journal(replica);
            entries(replica);
            return true;
        } catch (IncompatibleTypeException refusal) {
            return false;
        }
    }

    void check(Replica replica) {
        long sum = balances(replica).stream().mapToLong(Long::longValue).sum();
        check(sum == 0, "money was made or lost: " + balances(replica));
        Set<Set<Object>> lists = lists(replica);
        check(lists.size() == 1, "of two equal lists one was changed: " + lists);
        long counted = entries(replica);
        check(journal(replica).size() == counted, "the journal " + journal(replica) + " is counted as " + counted);
    }

    void checkEqual(Replica one, Replica other) {
        check(
                balances(one).equals(balances(other)) && lists(one).equals(lists(other)),
                "in the end the ledgers are " + balances(one) + lists(one) + " and " + balances(other) + lists(other));
        check(journal(one).equals(journal(other)), "in the end the journals differ");
    }

    private static List<Long> balances(Replica replica) {
        return IntStream.range(0, ACCOUNTS)
                .mapToObj(number -> replica.counter(account(number)).value())
                .toList();
    }

    private static long entries(Replica replica) {
        return replica.counter(ENTRIES).value();
    }

    private static List<Object> journal(Replica replica) {
        return replica.list(JOURNAL).snapshot();
    }

    private static Set<Set<Object>> lists(Replica replica) {
        return LISTS.stream().map(list -> replica.set(list).snapshot()).collect(Collectors.toSet());
    }

    private static void check(boolean holds, String complaint) {
        if (!holds) {
            throw new IllegalStateException(complaint);
        }
    }
}
