// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import static org.crdt4j.benchmarks.report.Section.BULK;
import static org.crdt4j.benchmarks.report.Section.CACHE;
import static org.crdt4j.benchmarks.report.Section.CHANGES;
import static org.crdt4j.benchmarks.report.Section.CHECKOUT;
import static org.crdt4j.benchmarks.report.Section.CLIENTS;
import static org.crdt4j.benchmarks.report.Section.CLUSTER;
import static org.crdt4j.benchmarks.report.Section.CONFIRMED;
import static org.crdt4j.benchmarks.report.Section.DELIVERY;
import static org.crdt4j.benchmarks.report.Section.DOCUMENTS;
import static org.crdt4j.benchmarks.report.Section.EDITORS;
import static org.crdt4j.benchmarks.report.Section.ELEMENTS;
import static org.crdt4j.benchmarks.report.Section.EVENTS;
import static org.crdt4j.benchmarks.report.Section.HEAP;
import static org.crdt4j.benchmarks.report.Section.KEYSTROKES;
import static org.crdt4j.benchmarks.report.Section.MEMBERS;
import static org.crdt4j.benchmarks.report.Section.MEMORY;
import static org.crdt4j.benchmarks.report.Section.OBJECTS;
import static org.crdt4j.benchmarks.report.Section.OPERATIONS;
import static org.crdt4j.benchmarks.report.Section.PAIR;
import static org.crdt4j.benchmarks.report.Section.PLAIN;
import static org.crdt4j.benchmarks.report.Section.RECEIVED;
import static org.crdt4j.benchmarks.report.Section.RECIPES;
import static org.crdt4j.benchmarks.report.Section.RECORDS;
import static org.crdt4j.benchmarks.report.Section.REPLICAS;
import static org.crdt4j.benchmarks.report.Section.REQUESTS;
import static org.crdt4j.benchmarks.report.Section.RESTART;
import static org.crdt4j.benchmarks.report.Section.SERVICE;
import static org.crdt4j.benchmarks.report.Section.SIMULATED;
import static org.crdt4j.benchmarks.report.Section.SKETCH;
import static org.crdt4j.benchmarks.report.Section.SMALL_OBJECTS;
import static org.crdt4j.benchmarks.report.Section.SPACES;
import static org.crdt4j.benchmarks.report.Section.START;
import static org.crdt4j.benchmarks.report.Section.STORAGE;
import static org.crdt4j.benchmarks.report.Section.TEXT;
import static org.crdt4j.benchmarks.report.Section.TREE;
import static org.crdt4j.benchmarks.report.Section.UPDATES;
import static org.crdt4j.benchmarks.report.Section.UPKEEP;
import static org.crdt4j.benchmarks.report.Section.VALUES;
import static org.crdt4j.benchmarks.report.Section.WAYS;
import static org.crdt4j.benchmarks.report.Section.WORKLOADS;
import static org.crdt4j.benchmarks.report.Section.WORST;
import static org.crdt4j.benchmarks.report.Section.WRITES;

import java.util.Arrays;
import java.util.Optional;

/**
 * The rows of the report, in order: the number of the workload, a short description, and the name in the results (the class and method of a
 * benchmark, or the name of a size).
 */
public enum Measure {
    COUNTER_INCREMENT(WORKLOADS, "W1", "counter: one increment", "W1CounterIncrement.increment", Target.absolute(5)),
    COUNTER_FIRST(WORKLOADS, "W1", "counter: one of the first 100 increments", "W1CounterIncrement.incrementNew"),
    COUNTER_OPERATION(
            WORKLOADS, "W1", "counter: one increment as an operation", "W1CounterIncrement.incrementByOperation"),
    COUNTER_JOIN(WORKLOADS, "W2", "counter: join of states of N replicas", "W2CounterJoin.join", Target.timesFloor(2)),
    SET_BUILD(
            WORKLOADS,
            "W3",
            "set: N adds from empty",
            "W3SetAdd.build",
            Target.timesFloor(1.5),
            Target.timesFloor(1.3)),
    SET_ADD(
            WORKLOADS,
            "W3m",
            "set: one add at N",
            "W3SetAdd.addAtSize",
            Target.timesFloor(1.5),
            Target.timesFloor(1.3)),
    SET_JOIN(WORKLOADS, "W4", "set: join of full states", "W4SetJoin.join", Target.NONE, Target.timesFloor(0.5)),
    SET_JOIN_LOADED(WORKLOADS, "W4", "set: join of a state that was loaded", "W4SetJoin.joinLoaded"),
    SET_JOIN_UNRELATED(WORKLOADS, "W4", "set: join of an unrelated set", "W4SetJoin.joinUnrelated"),
    SET_DELTA(WORKLOADS, "W5", "set: one delta at N", "W5SetDelta.apply", Target.timesFloor(1.5)),
    MAP_BUILD(WORKLOADS, "W6", "map: N puts from empty", "W6Map.build", Target.timesFloor(3), Target.timesFloor(1.5)),
    MAP_PUT(WORKLOADS, "W6", "map: one put at N", "W6Map.putAtSize", Target.timesFloor(3), Target.timesFloor(1.5)),
    MAP_JOIN(WORKLOADS, "W6", "map: join of full states", "W6Map.join", Target.timesFloor(0.5)),
    MAP_DELTA(WORKLOADS, "W6", "map: one delta at N", "W6Map.apply", Target.timesFloor(1.5)),
    WIRE_ENCODE(WORKLOADS, "W7", "set to bytes", "W7Wire.encode", Target.timesFloor(1.5)),
    WIRE_DECODE(WORKLOADS, "W7", "bytes to set", "W7Wire.decode", Target.timesFloor(1.5)),
    DELTA_ADD_ENCODE(WORKLOADS, "W7", "set: delta of one add to bytes", "W7Delta.encodeAdd"),
    DELTA_ADD_DECODE(WORKLOADS, "W7", "set: bytes to delta of one add", "W7Delta.decodeAdd"),
    DELTA_INCREMENT_ENCODE(WORKLOADS, "W7", "counter: delta of one increment to bytes", "W7Delta.encodeIncrement"),
    DELTA_INCREMENT_DECODE(WORKLOADS, "W7", "counter: bytes to delta of one increment", "W7Delta.decodeIncrement"),
    DELTA_PUT_ENCODE(WORKLOADS, "W7", "map: delta of one put to bytes", "W7Delta.encodePut"),
    DELTA_PUT_DECODE(WORKLOADS, "W7", "map: bytes to delta of one put", "W7Delta.decodePut"),
    TEXTS_ENCODE(WORKLOADS, "W7", "map: 1 MiB of strings of N bytes to bytes", "W7Values.encodeText"),
    TEXTS_DECODE(WORKLOADS, "W7", "map: bytes to 1 MiB of strings of N bytes", "W7Values.decodeText"),
    BINARIES_ENCODE(WORKLOADS, "W7", "map: 1 MiB of byte arrays of N bytes to bytes", "W7Values.encodeBinary"),
    BINARIES_DECODE(WORKLOADS, "W7", "map: bytes to 1 MiB of byte arrays of N bytes", "W7Values.decodeBinary"),
    WIRE_BYTES(WORKLOADS, "W7", "set: bytes", "wire-bytes", Target.absolute(390_000)),
    WIRE_BYTES_COMPRESSED(
            WORKLOADS,
            "W7",
            "set: bytes, compressed by the library",
            "wire-bytes-compressed",
            Target.absolute(225_000)),
    WIRE_BYTES_GZIP(WORKLOADS, "W7", "set: bytes after gzip", "wire-bytes-gzip"),
    SET_HEAP(WORKLOADS, "W8", "set: heap beyond the elements", "set-heap", Target.timesFloor(1)),
    MAP_HEAP(WORKLOADS, "W8", "map: heap beyond keys and values", "map-heap", Target.timesFloor(1)),

    DELIVERY_TIME(DELIVERY, "W9", "time for all operations", "W9Delivery.deliver"),
    DELIVERY_TRACKED(DELIVERY, "W9", "time for all operations, stability tracked", "W9Delivery.deliverAndTrack"),
    DELIVERY_WAITING(DELIVERY, "W9", "operations that wait at most", "delivery-waiting"),
    DELIVERY_HEAP(DELIVERY, "W9", "heap of what waits, beside the operations", "delivery-heap"),

    TREE_SINGLE(TREE, "tree", "one by one", "MovableTreeBenchmark.remote_oneByOne"),
    TREE_BATCHES(TREE, "tree", "a hundred at a time", "MovableTreeBenchmark.remote_inBatches"),
    TREE_OBSERVED(TREE, "tree", "one by one, observed", "MovableTreeBenchmark.remote_observed"),
    TREE_LOCAL(TREE, "tree", "a local move", "MovableTreeBenchmark.local"),

    TEXT_FLOOR(TEXT, "text", "a keystroke in a gap buffer", "TextBenchmark.gapBuffer"),
    TEXT_TYPED(TEXT, "text", "a keystroke, with its delta", "TextBenchmark.type"),
    TEXT_WRITTEN(TEXT, "text", "a keystroke, with its delta as bytes", "TextBenchmark.typeAndEncode"),
    TEXT_FOLLOWED(TEXT, "text", "a keystroke of another replica", "TextBenchmark.follow"),
    TEXT_RECEIVED(TEXT, "text", "a keystroke of another replica, from bytes", "TextBenchmark.decodeAndFollow"),
    TEXT_AT_REPLICA(TEXT, "text", "a keystroke through a replica", "TextBenchmark.typeAtReplica"),
    TEXT_LOADED(TEXT, "text", "the text from bytes", "TextBenchmark.load"),
    TEXT_LIVE(TEXT, "text", "two live replicas, the whole session", "LiveSessionBenchmark.type"),
    TEXT_MERGED(TEXT, "text", "100,000 edits of another branch", "BranchBenchmark.merge"),
    TEXT_PASTED(TEXT, "text", "a tenth pasted into N characters", "LargeTextBenchmark.paste"),
    TEXT_SCATTERED(TEXT, "text", "10,000 characters all over N", "LargeTextBenchmark.typeEverywhere"),
    TEXT_LARGE(TEXT, "text", "N characters from bytes", "LargeTextBenchmark.load"),
    TEXT_UPDATE_BYTES(TEXT, "text", "bytes of 1,000 keystrokes, one by one", "text-update-bytes"),
    TEXT_BYTES(TEXT, "text", "bytes of the text", "text-bytes"),
    TEXT_COMPACT_BYTES(TEXT, "text", "bytes of the text, compacted", "text-compact-bytes"),
    TEXT_HEAP(TEXT, "text", "heap of the text", "text-heap"),

    ELEMENTS_ADD(ELEMENTS, "set", "one add, with its delta", "ElementsCurve.add"),
    ELEMENTS_DELTA(ELEMENTS, "set", "one delta joined in", "ElementsCurve.apply"),
    ELEMENTS_JOIN(ELEMENTS, "set", "join of full states", "FullJoinCurve.join"),
    ELEMENTS_CONTAINS(ELEMENTS, "set", "one contains", "ElementsCurve.contains"),

    REPLICAS_INCREMENT(REPLICAS, "counter", "one increment, with its delta", "CounterCurve.increment"),
    REPLICAS_COUNTER_JOIN(REPLICAS, "counter", "join of full states", "CounterCurve.join"),
    REPLICAS_SET_DELTA(REPLICAS, "set", "one delta into a set of 10,000", "ReplicasCurve.apply"),
    REPLICAS_SET_JOIN(REPLICAS, "set", "join of full states of 10,000", "ReplicasCurve.join"),
    REPLICAS_ENCODE(REPLICAS, "set", "one delta to bytes", "ReplicasCurve.encodeDelta"),

    VALUES_PUT(VALUES, "map", "one put, with its delta", "ValuesCurve.put"),
    VALUES_DELTA(VALUES, "map", "one delta joined in", "ValuesCurve.apply"),
    VALUES_ENCODE(VALUES, "map", "one delta to bytes", "ValuesCurve.encode"),
    VALUES_DECODE(VALUES, "map", "bytes to one delta", "ValuesCurve.decode"),

    HEAP_SET(HEAP, "set", "set of N, beyond the elements", "heap-set"),
    HEAP_MAP(HEAP, "map", "map of N, beyond keys and values", "heap-map"),
    HEAP_COUNTER(HEAP, "counter", "counter of N replicas", "heap-counter"),
    HEAP_SET_DELTA(HEAP, "set", "one retained delta of a set of N", "heap-set-delta"),
    HEAP_MAP_DELTA(HEAP, "map", "one retained delta of a map of N", "heap-map-delta"),
    HEAP_COUNTER_DELTA(HEAP, "counter", "one retained delta, N replicas", "heap-counter-delta"),

    INTERLEAVED_ENCODE(WORST, "writers take turns", "state to bytes", "InterleavedWriters.encode"),
    INTERLEAVED_DECODE(WORST, "writers take turns", "bytes to state", "InterleavedWriters.decode"),
    INTERLEAVED_JOIN(WORST, "writers take turns", "join into an empty set", "InterleavedWriters.join"),
    INTERLEAVED_BYTES(WORST, "writers take turns", "bytes", "interleaved-bytes"),
    REMOVED_JOIN(WORST, "half was removed", "join of full states", "RemoveHeavy.join"),
    REMOVED_BYTES(WORST, "half was removed", "bytes", "removed-bytes"),
    REMOVED_HEAP(WORST, "half was removed", "heap", "removed-heap"),
    AGAIN_PAIR(WORST, "added and removed again", "one add and its removal", "AddedAgain.addAndRemove"),
    AGAIN_BYTES(WORST, "added and removed again", "bytes", "again-bytes"),
    AGAIN_HEAP(WORST, "added and removed again", "heap", "again-heap"),
    OFFLINE_DELTA(WORST, "long offline", "what is missing (deltaSince)", "LongOffline.collect"),
    OFFLINE_JOIN(WORST, "long offline", "what is missing joined in", "LongOffline.join"),
    OFFLINE_BYTES(WORST, "long offline", "bytes of what is missing", "offline-bytes"),
    COLLIDING_ADD(WORST, "equal hash codes", "N adds from empty", "CollidingKeys.build"),
    COLLIDING_DELTA(WORST, "equal hash codes", "one delta at N", "CollidingKeys.apply"),
    SAME_JOIN(WORST, "100 replicas add the same", "join of full states", "SameElements.join"),
    SAME_ADD(WORST, "100 replicas add the same", "one add of such an element", "SameElements.addAgain"),
    SAME_BYTES(WORST, "100 replicas add the same", "bytes", "same-bytes"),
    SAME_HEAP(WORST, "100 replicas add the same", "heap", "same-heap"),
    GAPS_DELTA(WORST, "context with a gap for each element", "one delta joined in", "GappyContext.apply"),
    GAPS_JOIN(WORST, "context with a gap for each element", "join of full states", "GappyContext.join"),
    GAPS_BYTES(WORST, "context with a gap for each element", "bytes", "gaps-bytes"),
    GAPS_HEAP(WORST, "context with a gap for each element", "heap", "gaps-heap"),

    OBJECT_UPDATE(OBJECTS, "W10", "change one of N objects", "W10Replica.update"),
    OBJECT_READ(OBJECTS, "W10", "read one of N objects", "W10Replica.read"),
    OBJECT_TEN(OBJECTS, "W10", "what a peer lacks after 10 changes", "W10Replica.deltasOfTen"),
    OBJECT_MANY(OBJECTS, "W10", "what a peer lacks after 10,000 changes", "W10Replica.deltasOfTenThousand"),
    OBJECT_DIGEST(OBJECTS, "W10", "in-sync check", "W10Replica.digest"),
    OBJECT_TEN_BYTES(OBJECTS, "W10", "bytes of 10 changes", "object-ten-bytes"),
    OBJECT_MANY_BYTES(OBJECTS, "W10", "bytes of 10,000 changes", "object-many-bytes"),
    OBJECT_DIGEST_BYTES(
            OBJECTS, "W10", "bytes of the in-sync check, 3 replicas", "object-digest-bytes", Target.absolute(1_024)),
    OBJECT_BOOTSTRAP(OBJECTS, "W10", "a new replica takes over all", "object-bootstrap"),
    OBJECT_BOOTSTRAP_BYTES(OBJECTS, "W10", "bytes that a new replica gets", "object-bootstrap-bytes"),
    OBJECT_HEAP(OBJECTS, "W10", "heap an object", "object-heap"),
    REGISTER_HEAP(OBJECTS, "W10", "heap of a register", "object-register-heap"),
    COUNTER_HEAP(OBJECTS, "W10", "heap of a counter", "object-counter-heap"),
    SMALL_SET_HEAP(OBJECTS, "W10", "heap of a set of three", "object-set-heap"),

    UPDATE_INCREMENT(UPDATES, "W12", "increment one of N counters", "W12Update.increment"),
    UPDATE_INCREMENT_PUSHED(UPDATES, "W12", "increment, with a message for peers", "W12Update.incrementPushed"),
    UPDATE_ADD(UPDATES, "W12", "add to one of N sets", "W12Update.add"),
    UPDATE_ADD_PUSHED(UPDATES, "W12", "add, with a message for peers", "W12Update.addPushed"),
    UPDATE_PUT(UPDATES, "W12", "put into one of N maps", "W12Update.put"),
    UPDATE_RECEIVE(UPDATES, "W12", "receive the increment of a peer", "W12Update.receive"),

    SERVICE_GET(SERVICE, "reads", "get from a map", "W14Service.get"),
    SERVICE_CONTAINS(SERVICE, "reads", "contains of a set", "W14Service.contains"),
    SERVICE_FLAG(SERVICE, "reads", "read a flag", "W14Service.flag"),
    SERVICE_REGISTER(SERVICE, "reads", "read a register", "W14Service.register"),
    SERVICE_COUNTER(SERVICE, "reads", "read a counter", "W14Service.counter"),
    SERVICE_COUNTER_BY_NAME(SERVICE, "reads", "find a counter by name and read it", "W14Service.counterByName"),
    SERVICE_RECORD(SERVICE, "reads", "read an unchanged record", "W14Service.record"),
    SERVICE_SPACE_GET(SERVICE, "reads", "get from a map of a loaded space", "W14Service.spaceGet"),
    SERVICE_MIXED(SERVICE, "writes", "one put among 32 operations", "W14Service.mixed"),
    SERVICE_PUT(SERVICE, "writes", "put into a map", "W14Service.put"),
    SERVICE_INCREMENT(SERVICE, "writes", "find a counter by name and increment it", "W14Service.increment"),
    SERVICE_TRANSACTION(SERVICE, "writes", "a transaction of both", "W14Service.transaction"),
    SERVICE_STORED_PUT(SERVICE, "writes", "put with PROCESS_CRASH", "W14Service.storedPut"),

    CHANGE_NESTED_ADD(CHANGES, "W13", "add to a set in a mapOf", "W13Change.nestedAdd"),
    CHANGE_TRANSACTION(CHANGES, "W13", "a transaction: an increment and an add", "W13Change.transaction"),
    CHANGE_NESTED_PUT_PUSHED(
            CHANGES, "W13", "put into a map in a mapOf, pushed to a peer's listener", "W13Change.nestedPutPushed"),
    CHANGE_PUT_AND_DIGEST(CHANGES, "W13", "a put and a digest", "W13Change.putAndDigest"),
    CHANGE_PUT_AND_CATCH_UP(CHANGES, "W13", "a put, deltasSince and receive", "W13Change.putAndCatchUp"),
    CHANGE_KEYSTROKE_IN_TRANSACTION(CHANGES, "W13", "a keystroke in a transaction", "W13Change.keystrokeInTransaction"),
    CHANGE_KEYSTROKE_AMONG_MARKS(
            CHANGES, "W13", "a keystroke in a rich text with a listener", "W13Change.keystrokeAmongMarks"),
    CHANGE_KEYSTROKE_BYTES(CHANGES, "W13", "bytes for a peer that is one keystroke behind", "change-keystroke-bytes"),
    CHANGE_NEWCOMER_BYTES(CHANGES, "W13", "bytes for a new replica after N transactions", "change-newcomer-bytes"),
    CHANGE_DATA_BYTES(CHANGES, "W13", "the same data, written without transactions", "change-data-bytes"),
    CHANGE_RECORD_EDIT_BYTES(
            CHANGES, "W13", "bytes allocated to edit one of N items of a record", "change-record-edit-bytes"),
    CHANGE_RECORD_READ_BYTES(CHANGES, "W13", "bytes allocated to read that record again", "change-record-read-bytes"),
    CHANGE_INCREMENT(CHANGES, "W13", "increment", "W13Change.increment"),
    CHANGE_ADD(CHANGES, "W13", "add", "W13Change.add"),
    CHANGE_PUT(CHANGES, "W13", "put", "W13Change.put"),
    CHANGE_CONTAINS(CHANGES, "W13", "contains", "W13Change.contains"),
    CHANGE_GET(CHANGES, "W13", "get", "W13Change.get"),
    CHANGE_KEYSTROKE(CHANGES, "W13", "a keystroke", "W13Change.keystroke"),
    CHANGE_BARE_INCREMENT(CHANGES, "W13", "stand-alone: increment", "W13Change.bareIncrement"),
    CHANGE_BARE_ADD(CHANGES, "W13", "stand-alone: add", "W13Change.bareAdd"),
    CHANGE_BARE_PUT(CHANGES, "W13", "stand-alone: put", "W13Change.barePut"),
    CHANGE_BARE_CONTAINS(CHANGES, "W13", "stand-alone: contains", "W13Change.bareContains"),
    CHANGE_BARE_GET(CHANGES, "W13", "stand-alone: get", "W13Change.bareGet"),
    CHANGE_BARE_KEYSTROKE(CHANGES, "W13", "stand-alone: a keystroke", "W13Change.bareKeystroke"),
    CHANGE_BARE_DELTA_JOIN(CHANGES, "W13", "stand-alone: an add, and the join of its delta", "W13Change.bareDeltaJoin"),
    CHANGE_BARE_STATE_JOIN(CHANGES, "W13", "stand-alone: join of two states", "W13Change.bareStateJoin"),

    STORED_UPDATES(STORAGE, "storage", "updates a second, N threads", "stored-updates"),
    STORED_SNAPSHOT(STORAGE, "storage", "snapshot of N objects, while they change", "stored-snapshot"),
    STORED_PAUSE(STORAGE, "storage", "the longest update meanwhile", "stored-pause"),
    STORED_BYTES(STORAGE, "storage", "bytes of the snapshot", "stored-bytes"),
    STORED_OPENING(STORAGE, "storage", "opening a replica of N objects", "stored-opening"),

    PAIR_RATE(PAIR, "W11", "updates a second", "pair-rate"),
    PAIR_BYTES(PAIR, "W11", "bytes an update", "pair-bytes"),
    PAIR_MEDIAN(PAIR, "W11", "update here to listener there, median", "pair-p50"),
    PAIR_P99(PAIR, "W11", "update here to listener there, p99", "pair-p99"),
    PAIR_P999(PAIR, "W11", "update here to listener there, p99.9", "pair-p999"),
    CLUSTER_IDLE(CLUSTER, "cluster", "idle, bytes a node and second", "cluster-idle", Target.absolute(500)),
    CLUSTER_MEDIAN(CLUSTER, "cluster", "one change to all nodes, median", "cluster-p50", Target.absolute(10e6)),
    CLUSTER_P99(CLUSTER, "cluster", "one change to all nodes, p99", "cluster-p99", Target.absolute(50e6)),
    CLUSTER_BYTES(CLUSTER, "cluster", "bytes a change and receiver", "cluster-bytes", Target.absolute(150)),
    CONFIRMED_MEDIAN(CONFIRMED, "confirmed", "a confirmed write, median", "confirmed-p50"),
    CONFIRMED_RATE(CONFIRMED, "confirmed", "confirmed writes a second, 32 threads", "confirmed-rate"),

    CLIENTS_KEY_UP(CLIENTS, "paper", "a keystroke, sent", "clients-key-up", Target.absolute(100)),
    CLIENTS_KEY_DOWN(CLIENTS, "paper", "a keystroke, received", "clients-key-down"),
    CLIENTS_HISTORY(CLIENTS, "paper", "history in steps of 100 edits", "clients-history", Target.absolute(150e3)),
    CLIENTS_SNAPSHOT(CLIENTS, "paper", "snapshot", "clients-snapshot"),
    CLIENTS_AT(CLIENTS, "paper", "the version in the middle", "clients-at", Target.absolute(50e6)),
    CLIENTS_PAGE(CLIENTS, "paper", "the first 50 revisions", "clients-page", Target.absolute(20e6)),
    CLIENTS_RECONNECT(
            CLIENTS,
            "reconnect",
            "bytes with N spaces, 3 changed",
            "clients-reconnect",
            Target.absolute(4_052),
            Target.NONE),
    CLIENTS_LOADS(CLIENTS, "reconnect", "loads on both sides with N spaces", "clients-loads", Target.absolute(6)),
    CLIENTS_LISTENER(
            CLIENTS, "relay", "client to client, beside its two commits", "clients-listener", Target.timesFloor(2)),
    CLIENTS_RULE(
            CLIENTS,
            "rule",
            "an upload to N entries with a rule, beside one to 100",
            "clients-rule",
            Target.timesFloor(1.5)),
    CLIENTS_NO_RULE(CLIENTS, "rule", "an upload to N entries without a rule, beside one to 100", "clients-no-rule"),
    CLIENTS_ONE_REFUSAL(
            CLIENTS, "refusals", "N offline edits with one refusal in 10 MB, beside 10 kB", "clients-one-refusal"),
    CLIENTS_MANY_REFUSALS(
            CLIENTS, "refusals", "N offline edits with every tenth refused, beside none", "clients-many-refusals"),
    CLIENTS_CROWD_MEDIAN(CLIENTS, "crowd", "client to client among N, median", "clients-crowd-median"),
    CLIENTS_CROWD_P99(CLIENTS, "crowd", "client to client among N, p99", "clients-crowd-p99", Target.absolute(100e6)),

    SPACES_WRITES(
            SPACES,
            "writes",
            "a confirmed write to N spaces, 500 at once",
            "spaces-writes",
            Target.timesFloor(1 / 0.6)),
    SPACES_WRITE(SPACES, "writes", "a confirmed write to N spaces, one at a time", "spaces-write"),
    SPACES_HOT_WRITES(
            SPACES, "hot", "two processes, one space, 500 writes at once", "spaces-hot-writes", Target.timesFloor(2)),
    SPACES_HOT_WRITE(
            SPACES, "hot", "two processes, one space, one write at a time", "spaces-hot-write", Target.timesFloor(2)),
    SPACES_STANDBY(
            SPACES,
            "standby",
            "a commit of 8 processes, with a synchronous standby 200 ms away",
            "spaces-standby",
            Target.timesFloor(1.3)),
    SPACES_LISTENER(
            SPACES, "listener", "a change to a listener of another process", "spaces-listener", Target.timesFloor(1.5)),
    SPACES_LOAD(SPACES, "load", "loading a small space", "spaces-load", Target.timesFloor(2)),
    SPACES_SMALL_HEAP(SPACES, "heap", "heap of a small loaded space", "spaces-small-heap", Target.absolute(4_096)),
    SPACES_COUNTER_HEAP(
            SPACES, "heap", "heap of a space with a busy counter", "spaces-counter-heap", Target.absolute(32_768)),
    SPACES_BUDGET_SMALL(
            SPACES, "heap", "heap beside the budget: small spaces", "spaces-budget-small", Target.timesFloor(1)),
    SPACES_BUDGET_COUNTERS(
            SPACES, "heap", "heap beside the budget: busy counters", "spaces-budget-counters", Target.timesFloor(1)),
    SPACES_BUDGET_TEXTS(
            SPACES, "heap", "heap beside the budget: large texts", "spaces-budget-texts", Target.timesFloor(1)),
    SPACES_MANY(SPACES, "many", "loading and writing one of N new spaces, in 256 MB", "spaces-many"),
    SPACES_MANY_HEAP(SPACES, "many", "live heap after N spaces", "spaces-many-heap"),
    SPACES_MILLION(SPACES, "million", "loading and writing one of N new spaces, in 256 MB", "spaces-million"),
    SPACES_MILLION_HEAP(
            SPACES, "million", "live heap after N spaces", "spaces-million-heap", Target.absolute(256 << 20)),

    OP_COUNTER_UPDATE(OPERATIONS, "operations", "counter: update", "OperationCosts.OfCounter.update"),
    OP_COUNTER_SEND(OPERATIONS, "operations", "counter: send", "OperationCosts.OfCounter.send"),
    OP_COUNTER_RECEIVE(OPERATIONS, "operations", "counter: receive", "OperationCosts.OfCounter.receive"),
    OP_COUNTER_BYTES(OPERATIONS, "operations", "counter: bytes of a message", "op-counter-bytes"),
    OP_SET_UPDATE(OPERATIONS, "operations", "set: update", "OperationCosts.OfSet.update"),
    OP_SET_SEND(OPERATIONS, "operations", "set: send", "OperationCosts.OfSet.send"),
    OP_SET_RECEIVE(OPERATIONS, "operations", "set: receive", "OperationCosts.OfSet.receive"),
    OP_SET_BYTES(OPERATIONS, "operations", "set: bytes of a message", "op-set-bytes"),
    OP_MAP_UPDATE(OPERATIONS, "operations", "map: update", "OperationCosts.OfMap.update"),
    OP_MAP_SEND(OPERATIONS, "operations", "map: send", "OperationCosts.OfMap.send"),
    OP_MAP_RECEIVE(OPERATIONS, "operations", "map: receive", "OperationCosts.OfMap.receive"),
    OP_MAP_BYTES(OPERATIONS, "operations", "map: bytes of a message", "op-map-bytes"),

    ELEMENT_HEAP(MEMORY, "memory", "an element of a set", "element-heap"),
    ENTRY_HEAP(MEMORY, "memory", "an entry of a map", "entry-heap"),
    OP_ELEMENT_HEAP(MEMORY, "memory", "an element of an operation-based set", "op-element-heap"),
    OP_ENTRY_HEAP(MEMORY, "memory", "an entry of an operation-based map", "op-entry-heap"),

    PLAIN_STORED(PLAIN, "plain", "load a set of N, add and save", "StoredSet.loadAddSave"),
    PLAIN_FOLDED(PLAIN, "plain", "one delta in a fold of N", "FoldedDeltas.fold"),

    RECEIVED_SET(RECEIVED, "received", "decode and merge a set of N", "ReceivedState.OfSet.decodeAndMerge"),
    RECEIVED_MAP(RECEIVED, "received", "decode and merge a map of N", "ReceivedState.OfMap.decodeAndMerge"),
    RECEIVED_TEXT(RECEIVED, "received", "the first copy of the paper", "FirstCopy.copy"),

    MEMBERS_START(MEMBERS, "members", "processor time of the start", "members-start"),
    MEMBERS_PUT(MEMBERS, "members", "processor time of a put", "members-put"),
    MEMBERS_INCREMENT(MEMBERS, "members", "processor time of an increment", "members-increment"),

    REQUEST_MEDIAN(REQUESTS, "requests", "delay, median", "request-p50"),
    REQUEST_P99(REQUESTS, "requests", "delay, 99th percentile", "request-p99"),
    REQUEST_P999(REQUESTS, "requests", "delay, 99.9th percentile", "request-p999"),
    REQUEST_MAXIMUM(REQUESTS, "requests", "longest delay", "request-max"),
    QUIET_COLLECTIONS(REQUESTS, "requests", "garbage collections", "quiet-collections"),
    QUIET_PAUSES(REQUESTS, "requests", "all their pauses", "quiet-pauses"),
    QUIET_LONGEST_PAUSE(REQUESTS, "requests", "their longest pause", "quiet-longest-pause"),
    QUIET_GARBAGE(REQUESTS, "requests", "allocated bytes", "quiet-garbage"),
    QUIET_COMPILER(REQUESTS, "requests", "time of the JIT compiler", "quiet-compiler"),
    QUIET_PROCESSOR(REQUESTS, "requests", "processor time", "quiet-processor"),

    RECIPE_ALLOW(RECIPES, "recipes", "allow, median", "recipe-allow"),
    RECIPE_ALLOW_P999(RECIPES, "recipes", "its delay, 99.9th percentile", "recipe-allow-p999"),
    RECIPE_ALLOW_MAXIMUM(RECIPES, "recipes", "its longest delay", "recipe-allow-max"),
    RECIPE_ONLINE(RECIPES, "recipes", "isOnline, median", "recipe-online"),
    RECIPE_ONLINE_P999(RECIPES, "recipes", "its delay, 99.9th percentile", "recipe-online-p999"),
    RECIPE_ONLINE_MAXIMUM(RECIPES, "recipes", "its longest delay", "recipe-online-max"),
    RECIPE_REVOKED(RECIPES, "recipes", "isRevoked, median", "recipe-revoked"),
    RECIPE_REVOKED_P999(RECIPES, "recipes", "its delay, 99.9th percentile", "recipe-revoked-p999"),
    RECIPE_REVOKED_MAXIMUM(RECIPES, "recipes", "its longest delay", "recipe-revoked-max"),
    RECIPE_PUT(RECIPES, "recipes", "one write, median", "recipe-put"),
    RECIPE_AFTER_ENDS(RECIPES, "recipes", "longest delay of allow after the end of a window", "recipe-after-ends"),
    RECIPE_BETWEEN_ENDS(RECIPES, "recipes", "the same at other times", "recipe-between-ends"),
    RECIPE_LONGEST_PAUSE(RECIPES, "recipes", "longest garbage collection", "recipe-longest-pause"),
    RECIPE_HEAP(RECIPES, "recipes", "live heap of a pod", "recipe-heap"),
    RECIPE_SERVER_MEMORY(RECIPES, "recipes", "memory of the server", "recipe-server-memory"),

    EVENT_PUT(EVENTS, "events", "put into a map", "EventCosts.put"),
    EVENT_LATEST(EVENTS, "events", "LatestValues.put", "EventCosts.position"),
    EVENT_CASE(EVENTS, "events", "Cases.open or confirm", "EventCosts.payment"),
    EVENT_DELIVERY(EVENTS, "events", "Stock.deliver", "EventCosts.delivery"),
    EVENT_ORDER(EVENTS, "events", "Stock.order with its answer", "EventCosts.order"),
    EVENT_POST(EVENTS, "events", "Feed.post", "EventCosts.post"),
    EVENT_PAGE(EVENTS, "events", "a page of 20", "EventCosts.page"),
    EVENT_POST_PAGE(EVENTS, "events", "a post, then a page", "EventCosts.postAndPage"),

    FLEET_UPKEEP(UPKEEP, "upkeep", "LatestValues.upkeep of N drivers", "fleet-upkeep"),
    FLEET_UPKEEP_GARBAGE(UPKEEP, "upkeep", "bytes that this upkeep allocates", "fleet-upkeep-garbage"),
    FEED_FIRST_PAGE(UPKEEP, "upkeep", "the first page of N posts", "feed-first-page"),
    FEED_FIRST_PAGE_GARBAGE(UPKEEP, "upkeep", "bytes that this page allocates", "feed-first-page-garbage"),

    CHECKOUT_HEAP(CHECKOUT, "checkout", "live heap", "checkout-heap"),
    CHECKOUT_ORDER_HEAP(CHECKOUT, "checkout", "the same for each kept order", "checkout-order-heap"),
    CHECKOUT_RESTARTED_HEAP(RESTART, "restart", "live heap after a restart", "checkout-restarted-heap"),
    CHECKOUT_SNAPSHOT(CHECKOUT, "checkout", "a snapshot on the disk", "checkout-snapshot"),
    CHECKOUT_DISK(CHECKOUT, "checkout", "the directory at its largest", "checkout-disk"),
    CHECKOUT_RESTART(RESTART, "restart", "a restart, with the first upkeep", "checkout-restart"),

    WRITE_COST(WRITES, "writes", "processor time of a put", "write-cost"),
    WRITE_COST_STORED(WRITES, "writes", "the same with PROCESS_CRASH", "write-cost-stored"),

    SESSION_REPLAY(DOCUMENTS, "documents", "replay a session", "session-replay"),
    SESSION_EVENTS(DOCUMENTS, "documents", "replay a session, with a commit for each edit", "session-events"),
    SESSION_BYTES(DOCUMENTS, "documents", "bytes of the saved text", "session-bytes"),
    SESSION_LOAD(DOCUMENTS, "documents", "load the text, read it and edit it", "session-load"),
    SESSION_MERGE(DOCUMENTS, "documents", "load the text, merge a late edit and read it", "session-merge"),
    MOVED_TREE_BYTES(DOCUMENTS, "documents", "bytes of the saved tree", "moved-tree-bytes"),
    MOVED_TREE_LOAD(DOCUMENTS, "documents", "load the tree and move a node", "moved-tree-load"),

    BULK_PUT(BULK, "bulk", "putAll of N record keys", "bulk-put"),
    BULK_PUT_REPORTED(BULK, "bulk", "the same with a listener", "bulk-put-reported"),

    SKETCH_NUMBER(SKETCH, "sketch", "add a number", "sketch-number"),
    SKETCH_STRING(SKETCH, "sketch", "add a string", "sketch-string"),

    PLAIN_COUNTER_HEAP(SMALL_OBJECTS, "small", "heap of a counter", "plain-counter-heap"),
    PLAIN_SET_HEAP(SMALL_OBJECTS, "small", "heap of a set of five", "plain-set-heap"),
    PLAIN_MAP_HEAP(SMALL_OBJECTS, "small", "heap of a map of ten", "plain-map-heap"),

    RECORD_HEAP(RECORDS, "records", "heap of a record", "record-heap"),
    RECORD_CHANGE(RECORDS, "records", "change one field", "record-change"),

    WAY_TIME(WAYS, "ways", "processor time of a write", "way-time"),
    WAY_GARBAGE(WAYS, "ways", "bytes allocated by a write", "way-garbage"),

    START_FLOOR(START, "start", "add to a HashSet", "start-floor"),
    START_ADD(START, "start", "add to a plain set", "start-add"),
    START_SAVE(START, "start", "add, save and load", "start-save"),
    START_WRITE(START, "start", "write to a replica", "start-write"),
    START_SYNC(START, "start", "two nodes exchange a write", "start-sync"),

    CACHE_HIT(CACHE, "cache", "a hit", "CacheHit.ours"),
    CACHE_PLAIN(CACHE, "cache", "a hit in Caffeine", "CacheHit.caffeine"),

    EDITORS_HEAP(EDITORS, "editors", "live heap with N stored pages, 20 open", "editors-heap", Target.absolute(30e6)),
    EDITORS_PROCESSOR(EDITORS, "editors", "processor time a second while N clients type", "editors-processor"),
    EDITORS_MEDIAN(EDITORS, "editors", "an edit to another client, median", "editors-median"),
    EDITORS_P99(EDITORS, "editors", "an edit to another client, p99", "editors-p99", Target.timesBestPeer(1)),

    EDITORS_KEYSTROKE(
            KEYSTROKES,
            "keystrokes",
            "processor time of a keystroke with N editors",
            "editors-keystroke",
            Target.timesBestPeer(1)),
    EDITORS_COLD(KEYSTROKES, "keystrokes", "the same after a start", "editors-cold"),

    SIMULATED_MEDIAN(SIMULATED, "cluster", "a change is everywhere, median", "simulated-median"),
    SIMULATED_WORST(SIMULATED, "cluster", "a change is everywhere, slowest", "simulated-worst"),
    SIMULATED_HOPS(SIMULATED, "cluster", "links that a change passes to the last node", "simulated-hops"),
    SIMULATED_IDLE(SIMULATED, "cluster", "bytes a node and second, idle", "simulated-idle"),
    SIMULATED_LOAD(SIMULATED, "cluster", "bytes a node and second, 10 changes a second", "simulated-load"),
    SIMULATED_BYTES(SIMULATED, "cluster", "bytes a change and receiver", "simulated-bytes");

    /* the greatest size that fits into the fastest caches */
    private static final int SMALL = 1_000;

    private final Section section;
    private final String workload;
    private final String title;
    private final String key;

    @SuppressWarnings("ImmutableEnumChecker") // a record of an enum and a number
    private final Target smallTarget;

    @SuppressWarnings("ImmutableEnumChecker") // a record of an enum and a number
    private final Target target;

    Measure(Section section, String workload, String title, String key) {
        this(section, workload, title, key, Target.NONE);
    }

    Measure(Section section, String workload, String title, String key, Target target) {
        this(section, workload, title, key, target, target);
    }

    Measure(Section section, String workload, String title, String key, Target smallTarget, Target target) {
        this.section = section;
        this.workload = workload;
        this.title = title;
        this.key = key;
        this.smallTarget = smallTarget;
        this.target = target;
    }

    /** Returns its section of the page. */
    public Section section() {
        return section;
    }

    /** Returns the number of the workload, such as {@code W3}; in other sections the type or the case. */
    public String workload() {
        return workload;
    }

    /** Returns the short description. */
    public String title() {
        return title;
    }

    /** Returns its name in the results: the class and method of a benchmark, or the name of a size. */
    public String key() {
        return key;
    }

    /** Returns the target at a size. */
    Target target(int size) {
        return size <= SMALL ? smallTarget : target;
    }

    /** Returns whether it is a benchmark; otherwise a probe measures it. */
    public boolean isTimed() {
        return key.contains(".");
    }

    /**
     * Returns whether the measured allocation belongs to the operation only. If a copy is made before each invocation, JMH's profiler
     * includes it, and the number is meaningless.
     */
    boolean allocatesOnlyItsOwn() {
        return switch (this) {
            case COUNTER_INCREMENT, SET_BUILD, MAP_BUILD, WIRE_ENCODE, WIRE_DECODE -> true;
            default -> section == SERVICE;
        };
    }

    /** Returns the measure for the full name of a benchmark, or for the key of a size. */
    public static Optional<Measure> of(String name) {
        return Arrays.stream(values())
                .filter(measure -> name.equals(measure.key) || name.endsWith("." + measure.key))
                .findFirst();
    }
}
