// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.Refusal;
import org.crdt4j.spaces.replica.host.ReplicaHost;

/** Copies all objects to new topics with another number of shards, one shard of the source at a time. */
final class Resharding {

    /* Each shard numbers the events of a replica ID from 1, so the states of two shards cannot be joined. A shard can be split, though:
     * each part keeps its version. With a multiple of the number of shards, every new shard is such a part. Otherwise the values are
     * written again, as changes of the target. */

    private final Engine source;
    private final Engine target;

    Resharding(Engine source, Engine target) {
        this.source = source;
        this.target = target;
    }

    void run() {
        if (!target.isNew) {
            throw new KafkaObjectsException(
                    Reason.WRONG_TOPIC,
                    "the topics of '" + target.layout.name() + "' have been used: delete them, or take another name");
        }
        try {
            target.classes.admitCopyOf(source.classes);
            for (int partition = 0; partition < source.layout.shards(); partition++) {
                Shard shard = source.shards.acquire(partition);
                try {
                    copy(shard);
                } finally {
                    source.shards.releaseIdle(shard); // the target needs the heap
                }
            }
        } catch (ExecutionException | TimeoutException failure) {
            throw new KafkaObjectsException(Reason.UNREACHABLE, "the copy is incomplete: " + failure, failure);
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
            throw new KafkaObjectsException(Reason.UNREACHABLE, "interrupted; the copy is incomplete", interruption);
        }
    }

    private void copy(Shard shard) throws InterruptedException, ExecutionException, TimeoutException {
        awaitAllChanges(shard);
        List<Refusal> unreadable = shard.replica.unreadable();
        if (!unreadable.isEmpty()) {
            throw unreadable.get(0).reason();
        }
        Map<Integer, Set<String>> parts = shard.replica.names().stream()
                .collect(Collectors.groupingBy(target.layout::partitionOf, Collectors.toSet()));
        int before = source.layout.shards();
        if (target.layout.shards() % before != 0) {
            checkValuesSuffice(shard);
            for (Map.Entry<Integer, Set<String>> part : parts.entrySet()) {
                copyValues(shard, part.getKey(), part.getValue());
            }
        } else if (parts.keySet().stream().allMatch(partition -> partition % before == shard.partition)) {
            for (int partition = shard.partition; partition < target.layout.shards(); partition += before) {
                split(shard, partition, parts.getOrDefault(partition, Set.of()));
            }
        } else {
            throw new IllegalArgumentException("a multiple of the number of shards needs the same together(...)");
        }
    }

    private void awaitAllChanges(Shard shard) throws InterruptedException, TimeoutException {
        TopicPartition log = new TopicPartition(source.layout.changes(), shard.partition);
        long end = source.clients.reading(reader -> LogReader.end(reader, log));
        shard.inbox.awaitPosition(end, source.layout.timeout().toMillis());
        shard.inbox.retry();
        if (shard.inbox.late() > 0) {
            throw new KafkaObjectsException(
                    Reason.DATA_MISSING,
                    "shard " + shard.partition + " has changes that cannot be applied here; the log says why");
        }
    }

    private void split(Shard shard, int partition, Set<String> names) {
        Iterator<byte[]> messages = ReplicaHost.of(shard.replica)
                .log()
                .messagesOf(name -> names.contains(name) || target.layout.partitionOf(name) == partition);
        int epochId = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);
        TopicLayout layout = target.layout;
        try (BundleWriter writer =
                new BundleWriter(target.clients, layout.changes(), () -> layout.changes() + ".copy")) {
            writer.write(
                    partition,
                    ChangeKey.ofEpoch(ReplicaId.random(), epochId),
                    ChangeKey.ofChange(epochId, 0),
                    messages);
        }
        if (!target.shards.with(partition, copy -> copy.inbox.isComplete() && hasAll(copy, names))) {
            throw new KafkaObjectsException(
                    Reason.DATA_MISSING,
                    "the copy lacks objects of shard " + shard.partition
                            + ": stop all writers, and give both builders the same codec and types");
        }
    }

    /* the target may lack a type; it keeps such objects */
    private static boolean hasAll(Shard copy, Set<String> names) {
        Set<String> present = new HashSet<>(copy.replica.names());
        copy.replica.unreadable().forEach(refusal -> present.add(refusal.object()));
        return present.containsAll(names);
    }

    /* A restore passes over what looks empty, such as a two-phase set that only remembers removals. */
    private void checkValuesSuffice(Shard shard) {
        Set<String> names =
                new TreeSet<>(ReplicaHost.of(shard.replica).past().withoutWayBack(shard.replica.names()::contains));
        shard.replica.typeConflicts().forEach(conflict -> names.add(conflict.object()));
        if (!names.isEmpty()) {
            throw notByValue(shard, ", such as '" + names.iterator().next() + "'");
        }
    }

    private UnsupportedOperationException notByValue(Shard shard, String example) {
        return new UnsupportedOperationException("shard " + shard.partition
                + " has objects whose types cannot be copied by value" + example + ": take a multiple of "
                + source.layout.shards() + " shards");
    }

    private void copyValues(Shard shard, int partition, Set<String> names)
            throws InterruptedException, ExecutionException, TimeoutException {
        Shard copy = target.shards.acquire(partition);
        try {
            ReplicaHost.of(copy.replica).past().restore(shard.replica, names::contains);
            copy.outbox().confirmation().get(target.layout.timeout().toMillis(), TimeUnit.MILLISECONDS);
        } catch (UnsupportedOperationException noValue) {
            UnsupportedOperationException refusal = notByValue(shard, "");
            refusal.initCause(noValue);
            throw refusal;
        } finally {
            target.shards.release(copy);
        }
    }
}
