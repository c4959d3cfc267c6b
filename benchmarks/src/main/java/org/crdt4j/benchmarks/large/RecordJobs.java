// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.large;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.benchmarks.large.Data.Board;
import org.crdt4j.benchmarks.large.Data.Chat;
import org.crdt4j.benchmarks.large.Data.Poll;
import org.crdt4j.benchmarks.large.Data.Profile;
import org.crdt4j.benchmarks.large.Data.Team;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedRecord;

/** Changes of one record that merges field by field. A floor runs only the application's own code, which copies the changed collection. */
public final class RecordJobs {

    private static final int TASKS = 1_000;
    private static final int ENTRIES = 5_000;

    /* It shares no factor with the sizes, so that each write changes its value. */
    private static final int VALUES = 61;

    private RecordJobs() {}

    private static Poll poll() {
        return new Poll("Where?", Data.keys(ENTRIES).stream().collect(Collectors.toMap(key -> key, _ -> "here")));
    }

    private static Team team() {
        return new Team(
                "team",
                IntStream.range(0, TASKS)
                        .boxed()
                        .collect(Collectors.toMap(number -> Data.key(number, TASKS), Data::task)));
    }

    /** A job that replaces a record by a function of the previous one. */
    public abstract static class Update<R extends Record> extends Job {

        private final Class<R> type;
        private R plain;

        Update(Class<R> type, R first) {
            this.type = type;
            plain = first;
        }

        abstract R changed(R old, int turn);

        @Override
        Work ours() {
            var stored = replica.record("record", type);
            stored.create(plain);
            return new Work(
                    turn -> stored.update(old -> changed(old, turn)),
                    () -> stored.find().orElseThrow());
        }

        @Override
        Work floor() {
            return new Work(turn -> plain = changed(plain, turn), () -> plain);
        }
    }

    /** Changes one field of a small record. */
    public static class Field extends Update<Profile> {

        /** Creates the job. */
        public Field() {
            super(Profile.class, Data.profile(0));
        }

        @Override
        Profile changed(Profile old, int turn) {
            return new Profile(old.name(), Data.key(turn, VALUES), old.visits(), old.tags());
        }
    }

    /** Changes one of 5,000 entries of a map. */
    public static class Key extends Update<Poll> {

        /** Creates the job. */
        public Key() {
            super(Poll.class, poll());
        }

        @Override
        Poll changed(Poll old, int turn) {
            var answers = new HashMap<>(old.answers());
            answers.put(Data.key(turn, ENTRIES), Data.key(turn, VALUES));
            return new Poll(old.question(), answers);
        }
    }

    /** Changes one of 1,000 records in a map. */
    public static class Nested extends Update<Team> {

        /** Creates the job. */
        public Nested() {
            super(Team.class, team());
        }

        @Override
        Team changed(Team old, int turn) {
            var tasks = new HashMap<>(old.tasks());
            tasks.computeIfPresent(Data.key(turn, TASKS), (_, task) -> task.toggled());
            return new Team(old.name(), tasks);
        }
    }

    /** Adds a task to a list of 1,000, and removes the oldest one in the next turn. */
    public static class AddOrRemove extends Update<Board> {

        /** Creates the job. */
        public AddOrRemove() {
            super(Board.class, Data.board(TASKS));
        }

        @Override
        Board changed(Board old, int turn) {
            var tasks = new ArrayList<>(old.tasks());
            if (tasks.size() == TASKS) {
                tasks.add(Data.task(TASKS + turn));
            } else {
                tasks.removeFirst();
            }
            return new Board(old.title(), tasks);
        }
    }

    /** Moves a task within a list of 1,000. */
    public static class Move extends Update<Board> {

        /** Creates the job. */
        public Move() {
            super(Board.class, Data.board(TASKS));
        }

        @Override
        Board changed(Board old, int turn) {
            var tasks = new ArrayList<>(old.tasks());
            tasks.add(Data.index(turn, TASKS - 1), tasks.remove(Data.index(turn + 1, TASKS)));
            return new Board(old.title(), tasks);
        }
    }

    /** Appends a line to a list of 5,000 strings, and removes the oldest one. */
    public static class Append extends Update<Chat> {

        /** Creates the job. */
        public Append() {
            super(Chat.class, new Chat(Data.keys(ENTRIES)));
        }

        @Override
        Chat changed(Chat old, int turn) {
            var lines = new ArrayList<>(old.lines());
            lines.removeFirst();
            lines.add("line " + turn);
            return new Chat(lines);
        }
    }

    /** Assigns one of 5,000 entries of a map by its path, and then reads the record. The floor changes a map in place. */
    public static class ByPath extends Job {

        @Override
        Work ours() {
            var document = replica.document("record");
            document.write(poll());
            return new Work(
                    turn -> {
                        document.update(root ->
                                root.at("answers", Data.key(turn, ENTRIES)).assign(Data.key(turn, VALUES)));
                        return document.read(Poll.class).answers().get(Data.key(0, ENTRIES));
                    },
                    () -> document.read(Poll.class).answers());
        }

        @Override
        Work floor() {
            var answers = new HashMap<>(poll().answers());
            return new Work(
                    turn -> {
                        answers.put(Data.key(turn, ENTRIES), Data.key(turn, VALUES));
                        return answers.get(Data.key(0, ENTRIES));
                    },
                    () -> answers);
        }
    }

    /** Creates a record with a list of 1,000 tasks in a new replica. The floor encodes it with Kryo. */
    public static class Create extends Job {

        private final Board board = Data.board(TASKS);

        private Board create(Function<ReplicatedRecord<Board>, Board> result) {
            try (Replica fresh = Replica.builder("fresh").open()) {
                var stored = fresh.record("record", Board.class);
                stored.create(board);
                return result.apply(stored);
            }
        }

        @Override
        Work ours() {
            return new Work(
                    _ -> create(_ -> board),
                    () -> create(stored -> stored.find().orElseThrow()));
        }

        @Override
        Work floor() {
            var kryo = Data.kryo();
            return new Work(_ -> Data.write(kryo, board), () -> board);
        }
    }
}
