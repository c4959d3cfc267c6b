// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The records of the tests of lists that merge by id. A task refuses to exist without a title. */
final class Checklists {

    private Checklists() {}

    record Task(
            int id,
            String title,
            boolean done,
            @MergeAs(Kind.LIST) List<String> notes,
            @MergeById("id") List<Task> steps) {

        Task {
            Objects.requireNonNull(title, "title");
        }

        Task ticked() {
            return new Task(id, title, true, notes, steps);
        }

        Task titled(String other) {
            return new Task(id, other, done, notes, steps);
        }

        Task noting(String note) {
            return new Task(id, title, done, changed(notes, all -> all.add(note)), steps);
        }

        Task withSteps(Task... others) {
            return new Task(id, title, done, notes, List.of(others));
        }
    }

    record Plan(@MergeById("id") List<Task> tasks) {

        Plan with(int id, UnaryOperator<Task> change) {
            return new Plan(changed(tasks, all -> all.replaceAll(task -> task.id() == id ? change.apply(task) : task)));
        }

        List<Integer> ids() {
            return tasks.stream().map(Task::id).toList();
        }
    }

    static Task task(int id) {
        return new Task(id, "task " + id, false, List.of(), List.of());
    }

    static Plan plan(Task... tasks) {
        return new Plan(List.of(tasks));
    }

    static Plan planOf(int... ids) {
        List<Task> tasks = new ArrayList<>();
        for (int id : ids) {
            tasks.add(task(id));
        }
        return new Plan(tasks);
    }

    static RecordList<Task> tasks(Document document) {
        return document.at("tasks").records(Task.class, "id");
    }

    static <E> List<E> changed(List<E> list, Consumer<List<E>> change) {
        List<E> copy = new ArrayList<>(list);
        change.accept(copy);
        return copy;
    }
}
