// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;

/** A text of words, each of which is the id of a change and a space. It shows characters that are lost, doubled or mixed. */
final class TextWorkload implements Workload<String> {

    @Override
    public String name() {
        return "text";
    }

    @Override
    public Action change(Transaction transaction, String id, RandomGenerator random) {
        String text = read(transaction);
        int start = text.lastIndexOf(' ', random.nextInt(text.length() + 1) - 1) + 1;
        if (start == text.length() || random.nextInt(5) < 3) {
            transaction.text(name()).insert(start, id + " ");
            return new Action("add", "");
        }
        int end = text.indexOf(' ', start);
        transaction.text(name()).delete(start, end + 1);
        return new Action("remove", text.substring(start, end));
    }

    @Override
    public String read(ReplicaObjects objects) {
        return objects.text(name()).toString();
    }

    @Override
    public Optional<String> check(String value, Steps steps) {
        List<String> words = value.isEmpty()
                ? List.of()
                : Stream.of(value.split(" ")).sorted().toList();
        return Differences.between(steps.addedAndNotRemoved(), words);
    }

    @Override
    public Subscription listen(Space space, HeardValue<String> heard) {
        return space.text(name())
                .onChange(
                        heard::first,
                        event -> heard.apply(before -> {
                            StringBuilder after = new StringBuilder(before);
                            event.change().applyTo(after);
                            return after.toString();
                        }));
    }
}
