// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.crdt4j.replica.ReplicaObjects;

/**
 * No node ever shows half of a transaction. Each one moves money between two accounts, and some also add an entry to a journal and count it.
 * None empties an object, since a catch-up may show such a transaction in parts once the object is dropped.
 */
final class WholeTransactionsCheck implements Checker {

    private static final int ACCOUNTS = 3;
    private static final String JOURNAL = "journal";
    private static final String ENTRIES = "entries of the journal";

    /** Makes the changes of one transaction. */
    static void book(ReplicaObjects transaction, RandomGenerator random) {
        int from = random.nextInt(ACCOUNTS);
        int amount = 1 + random.nextInt(9);
        transaction.counter(account(from)).decrement(amount);
        transaction.counter(account((from + 1) % ACCOUNTS)).increment(amount);
        if (random.nextInt(4) > 0) {
            transaction.<Integer>list(JOURNAL).add(amount);
            transaction.counter(ENTRIES).increment();
        }
    }

    private static String account(int number) {
        return "account-" + number;
    }

    /** Returns all that the transactions have changed. */
    static List<Object> books(ReplicaObjects replica) {
        return List.of(balances(replica), replica.list(JOURNAL).snapshot());
    }

    private static List<Long> balances(ReplicaObjects replica) {
        return IntStream.range(0, ACCOUNTS)
                .mapToObj(number -> replica.counter(account(number)).value())
                .toList();
    }

    @Override
    public void observe(SimulatedSite site) {
        List<Long> balances = balances(site.replica());
        int entries = site.replica().list(JOURNAL).size();
        long counted = site.replica().counter(ENTRIES).value();
        if (balances.stream().mapToLong(Long::longValue).sum() != 0 || entries != counted) {
            throw new IllegalStateException(site + " shows half of a transaction: the balances are " + balances
                    + ", and the journal has " + entries + " of " + counted + " entries");
        }
    }

    @Override
    public void conclude(List<SimulatedSite> sites) {
        sites.forEach(this::observe);
    }
}
