// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.spaces.replica.host.HostSettings;
import org.jspecify.annotations.Nullable;

/** Builds {@link KafkaObjects}; see {@link KafkaObjects#builder}. */
public final class KafkaObjectsBuilder {

    /** The default number of shards. */
    public static final int DEFAULT_SHARDS = 64;

    private static final Duration CENTURY = Duration.ofDays(36_500);
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9._-]{1,200}");

    final Map<String, Object> properties;
    String instance = UUID.randomUUID().toString();
    Duration idle = Duration.ofMinutes(5);
    Duration retention = Duration.ofDays(7);
    Duration statesEvery = Duration.ofMinutes(15);
    long statesAfter = 20_000;
    int openShards = 1_000;

    boolean isNamed;
    boolean acceptsWeakTopics;

    /* tests lower it */
    long heap = Runtime.getRuntime().maxMemory();

    private final String name;
    private final List<Consumer<ReplicaBuilder>> configurations = new ArrayList<>();
    private int shards = DEFAULT_SHARDS;
    private OptionalLong openBytes = OptionalLong.empty();
    private UnaryOperator<String> together = object -> object;
    private Duration timeout = Duration.ofSeconds(30);

    KafkaObjectsBuilder(String name, Map<String, Object> properties) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("topics cannot begin with '" + name
                    + "': take up to 200 letters, digits, dots, underscores and hyphens of ASCII");
        }
        this.name = name;
        this.properties = properties;
    }

    /**
     * Sets the name of this process. It must be unique among running processes and stable across restarts, like the name of a
     * pod in a StatefulSet. By default each start is a new instance, which adds an entry to every object that it changes, and
     * about 21 characters to the read token of each such shard.
     *
     * <p><b>A fixed name in a Kubernetes Deployment loses unconfirmed changes</b>, because a rolling update runs the old and the new pod at once.
     *
     * @param newInstance the name
     */
    public KafkaObjectsBuilder instance(String newInstance) {
        instance = Objects.requireNonNull(newInstance, "instance");
        isNamed = true;
        return this;
    }

    /**
     * Sets how values are encoded; needed for values of own classes.
     *
     * @param codec the codec; all instances need the same registrations
     */
    public KafkaObjectsBuilder codec(Codec codec) {
        Objects.requireNonNull(codec, "codec");
        return replicas(replica -> replica.codec(codec));
    }

    /**
     * Registers a CRDT type of your own.
     *
     * <p>An instance keeps objects whose type it does not know, without reading them. So a type can be added while old instances still
     * run.
     */
    public KafkaObjectsBuilder type(CrdtType<?, ?, ?> type) {
        Objects.requireNonNull(type, "type");
        return replicas(replica -> replica.type(type));
    }

    /**
     * Drops the tombstones of removed data after some time, in every shard; see {@link ReplicaBuilder#forgetAfter}. By default they stay. To hear of
     * changes that come later, call {@code replicas(replica -> replica.onLateChange(listener))}.
     *
     * <p>A shard drops old tombstones and deleted objects when it is opened, while it is open, and before its snapshot is written.
     *
     * @param time longer than an instance can be cut off from the brokers; the same at all instances
     */
    public KafkaObjectsBuilder forgetAfter(Duration time) {
        Replica.builder(name).forgetAfter(time); // refuses a bad argument now
        return replicas(replica -> replica.forgetAfter(time));
    }

    /**
     * Configures the replica of each open shard, for example its {@link ReplicaBuilder#retention}. The shard sets its replica ID and storage.
     *
     * @param configuration called at {@link #open}, and for each shard that is opened
     */
    public KafkaObjectsBuilder replicas(Consumer<ReplicaBuilder> configuration) {
        configurations.add(Objects.requireNonNull(configuration, "configuration"));
        return this;
    }

    /**
     * Sets the number of shards, 64 by default. Each shard must fit into memory. Another number needs a {@linkplain KafkaObjects#copyTo copy}.
     *
     * @param newShards the number, at most that of the topics' partitions
     */
    public KafkaObjectsBuilder shards(int newShards) {
        shards = positive(newShards, "shards");
        return this;
    }

    /**
     * Sets the partitioning key. Objects with equal keys are on the same shard, so one update can change them together. The topics
     * keep the names of up to 100 objects, and {@link #open} refuses a function that puts one of them into another shard. So adding or changing
     * the function needs a {@linkplain KafkaObjects#copyTo copy}. By default the key is the whole name.
     *
     * <pre>{@code
     * builder.together(object -> object.split("/")[1]); // "order/17/items" and "order/17/total"
     * }</pre>
     *
     * @param newTogether returns the key for an object's name
     */
    public KafkaObjectsBuilder together(UnaryOperator<String> newTogether) {
        together = Objects.requireNonNull(newTogether, "together");
        return this;
    }

    /**
     * Sets how many shards may be open at once, 1,000 by default. Beyond that, the least recently used shard is closed.
     *
     * @param most the number
     */
    public KafkaObjectsBuilder openShards(int most) {
        openShards = positive(most, "openShards");
        return this;
    }

    /**
     * Sets the maximum total size of the open shards. Beyond that, the least recently used shards are closed. A single shard is opened
     * whatever its size.
     *
     * <p>By default it is a sixteenth of the maximum heap, and the heap that the shards take is limited too: to two thirds of the maximum, or
     * less if that would not leave 32 MiB. Shards with listeners may take a third more. This setting replaces both limits.
     * Use it if the application or another instance needs much of the heap. The heap of the arrays and beans that reads of records have
     * kept counts against it too, and is freed first. With ZGC, or in a heap of 32 GB or more, a shard takes about a third more heap.
     *
     * @param most the size of their encoded states; on the heap they take 4 to 22 times as much, and more if the codec compresses
     */
    public KafkaObjectsBuilder openBytes(long most) {
        if (most < 1) {
            throw new IllegalArgumentException("openBytes must be 1 or more, not " + most);
        }
        openBytes = OptionalLong.of(most);
        return this;
    }

    /**
     * Sets the idle time after which a shard is closed, 5 minutes by default. A shard in which this instance has rights of a bounded counter
     * stays open until its room is needed, so that other instances can get them.
     *
     * @param newIdle the time
     */
    public KafkaObjectsBuilder closeAfter(Duration newIdle) {
        idle = Objects.requireNonNull(newIdle, "closeAfter");
        return this;
    }

    /**
     * Sets when the states of a shard are written, from which others load it. By default: after 20,000 changes, or after
     * 15 minutes if there are any. Once the changes have 4 MB, each 200 bytes of them count as a change too.
     *
     * @param changes the number of changes
     * @param interval should be much shorter than the {@linkplain #keepChanges retention}
     */
    public KafkaObjectsBuilder writeStates(long changes, Duration interval) {
        if (changes < 1) {
            throw new IllegalArgumentException(
                    "states cannot be written after " + changes + " changes: take 1 or more");
        }
        statesAfter = changes;
        statesEvery = positive(interval, "interval");
        return this;
    }

    /**
     * Sets the retention of changes, 7 days by default. Older ones are deleted once the states cover them. If the topic of changes has a {@code
     * retention.ms} of its own, that applies instead.
     *
     * @param newRetention the time
     */
    public KafkaObjectsBuilder keepChanges(Duration newRetention) {
        retention = positive(newRetention, "keepChanges");
        return this;
    }

    /**
     * Sets the timeout for brokers, 30 seconds by default. Changes of open shards never wait for brokers. It also limits the wait for
     * memory to open a shard, but while other shards do make room, a queue of such calls can take longer.
     *
     * @param newPatience the time
     */
    public KafkaObjectsBuilder patience(Duration newPatience) {
        timeout = positive(newPatience, "patience");
        return this;
    }

    /**
     * Accepts new topics that can lose confirmed changes when a broker fails: those with one replica in a cluster of several brokers, with
     * {@code min.insync.replicas=1} or with unclean elections. It also accepts a limited {@code retention.ms} of the topic of changes.
     * Such topics are always accepted, with a warning, once they have been used.
     *
     * <p>If a managed service refuses {@code min.insync.replicas} and {@code unclean.leader.election.enable}, {@code open} creates the
     * topics with the values of the service.
     */
    public KafkaObjectsBuilder acceptWeakTopics() {
        acceptsWeakTopics = true;
        return this;
    }

    /* a century stands for no limit, and still fits into nanoseconds */
    private static Duration positive(Duration time, String what) {
        if (Objects.requireNonNull(time, what).isNegative() || time.isZero()) {
            throw new IllegalArgumentException(what + " must be positive, not " + time);
        }
        return time.compareTo(CENTURY) > 0 ? CENTURY : time;
    }

    private static int positive(int number, String what) {
        if (number < 1) {
            throw new IllegalArgumentException(what + " must be 1 or more, not " + number);
        }
        return number;
    }

    MemoryBudget budget() {
        return openBytes.isPresent() ? MemoryBudget.ofEncodedBytes(openBytes.getAsLong()) : MemoryBudget.ofHeap(heap);
    }

    @Nullable
    Clock clockOfTimesToLive() {
        ReplicaBuilder replicas = replica(name);
        return HostSettings.timesToLive(replicas).isEmpty() ? null : HostSettings.clock(replicas);
    }

    TopicLayout layout() {
        return new TopicLayout(name, shards, together, timeout, 0);
    }

    Compactor.Rules rules(Optional<Duration> ofBrokers) {
        return new Compactor.Rules(statesAfter, statesEvery, ofBrokers.orElse(retention), ofBrokers.isEmpty());
    }

    Codec codec() {
        return HostSettings.codecOf(replica(name));
    }

    ReplicaBuilder replica(String shard) {
        ReplicaBuilder builder = Replica.builder(shard);
        configurations.forEach(each -> each.accept(builder));
        return HostSettings.hosted(builder);
    }

    /**
     * Lets the shards that are refused with {@link KafkaObjectsException.Reason#DATA_MISSING} go on from their last snapshots. <b>The missing
     * changes are lost for good</b>, so prefer a backup. Stop all instances first, and call this once, with their settings. It reads every shard,
     * and leaves the intact ones as they are.
     *
     * <p>The changes that are still in the topic are kept, unless one of them follows a missing change of its writer or builds on one. Then they
     * are lost too, which the log says. Earlier read tokens of these shards are no longer valid, and stock whose sale is lost can be sold again.
     *
     * @return the numbers of the shards that were refused
     * @throws KafkaObjectsException if no broker answers, a snapshot is damaged, or such a shard has a record that a later release may have written
     */
    public Set<Integer> skipMissingChanges() {
        ClientVersion.check();
        return MissingChanges.skip(this);
    }

    /**
     * Creates missing topics and starts the instance.
     *
     * @throws KafkaObjectsException if no broker answers in time, a right is missing, the topics would lose data, or they were written
     *     with another {@link #together}; the message says what to do
     * @throws org.crdt4j.error.IncompatibleTypeException if the registered classes conflict with those of a version that has used the topics
     * @throws IllegalStateException if kafka-clients is older than 4.1
     */
    public KafkaObjects open() {
        ClientVersion.check();
        return new KafkaObjects(this);
    }
}
