// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Maps event numbers to objects, in ascending order. Not thread-safe. */
public final class EventRuns {

    /* Entries are stored in runs. The bound of a run is at most its first number, and above all numbers of the previous run. Events
     * nearly always arrive in order, so they are appended and runs are filled completely. When objects change again their old numbers
     * are removed, so neighbours that fit into half a run are merged. An entry takes about 12 to 24 bytes. */

    private static final int LONGEST = 256;
    private static final int SHORTEST = 4;

    /* parallel arrays up to count: the bound of each run, ascending from 0, and the run */
    private long[] bounds = new long[1];
    private Run[] runs = {new Run(SHORTEST)};
    private int count = 1;

    /* the number of entries in all runs */
    private int size;

    /** Receives an event and its object. */
    @FunctionalInterface
    interface Visitor {
        void accept(long number, ObjectEntry<?, ?, ?> object);
    }

    /** Decides which events to keep. */
    @FunctionalInterface
    interface Condition {
        boolean holds(long number, ObjectEntry<?, ?, ?> object);
    }

    private static final class Run {

        long[] numbers;
        ObjectEntry<?, ?, ?>[] objects;
        int size;

        Run(int capacity) {
            numbers = new long[capacity];
            objects = new ObjectEntry<?, ?, ?>[capacity];
        }

        /* returns the index of a number, or -1 minus its insertion point */
        int find(long number) {
            return size > 0 && number > numbers[size - 1] ? -1 - size : Arrays.binarySearch(numbers, 0, size, number);
        }

        void insert(int at, long number, ObjectEntry<?, ?, ?> object) {
            if (size == numbers.length) {
                numbers = Arrays.copyOf(numbers, 2 * size);
                objects = Arrays.copyOf(objects, 2 * size);
            }
            if (at < size) {
                System.arraycopy(numbers, at, numbers, at + 1, size - at);
                System.arraycopy(objects, at, objects, at + 1, size - at);
            }
            numbers[at] = number;
            objects[at] = object;
            size++;
        }

        void remove(int at) {
            size--;
            System.arraycopy(numbers, at + 1, numbers, at, size - at);
            System.arraycopy(objects, at + 1, objects, at, size - at);
            Arrays.fill(objects, size, size + 1, null); // so that it can be garbage-collected
        }

        /* moves the entries from a position on into a new run */
        Run split(int at) {
            Run upper = new Run(SHORTEST);
            upper.append(this, at);
            Arrays.fill(objects, at, size, null);
            size = at;
            return upper;
        }

        void append(Run other, int from) {
            int more = other.size - from;
            if (size + more > numbers.length) {
                int capacity = Math.max(SHORTEST, Integer.highestOneBit(2 * (size + more) - 1));
                numbers = Arrays.copyOf(numbers, capacity);
                objects = Arrays.copyOf(objects, capacity);
            }
            System.arraycopy(other.numbers, from, numbers, size, more);
            System.arraycopy(other.objects, from, objects, size, more);
            size += more;
        }
    }

    /* returns the index of the run for a number */
    private int place(long number) {
        if (number >= bounds[count - 1]) {
            return count - 1;
        }
        int found = Arrays.binarySearch(bounds, 0, count, number);
        return found < 0 ? -2 - found : found;
    }

    /** Puts an object under a number, replacing any other. */
    public void put(long number, ObjectEntry<?, ?, ?> object) {
        int place = place(number);
        Run run = runs[place];
        int found = run.find(number);
        if (found >= 0) {
            run.objects[found] = object;
            return;
        }
        size++;
        if (run.size < LONGEST) {
            run.insert(-1 - found, number, object);
        } else {
            divide(place, -1 - found == LONGEST, number, object);
        }
    }

    private void divide(int place, boolean isAbove, long number, ObjectEntry<?, ?, ?> object) {
        Run run = runs[place];
        Run upper = isAbove ? new Run(place == count - 1 ? LONGEST : SHORTEST) : run.split(LONGEST / 2);
        boolean isUpper = upper.size == 0 || number > upper.numbers[0];
        Run taking = isUpper ? upper : run;
        taking.insert(-1 - taking.find(number), number, object);
        insert(place + 1, upper);
    }

    private void insert(int place, Run run) {
        if (count == runs.length) {
            runs = Arrays.copyOf(runs, 2 * count);
            bounds = Arrays.copyOf(bounds, 2 * count);
        }
        System.arraycopy(runs, place, runs, place + 1, count - place);
        System.arraycopy(bounds, place, bounds, place + 1, count - place);
        runs[place] = run;
        bounds[place] = run.numbers[0];
        count++;
    }

    /** Removes a number if it is present. */
    public void remove(long number) {
        int place = place(number);
        Run run = runs[place];
        int at = run.find(number);
        if (at < 0) {
            return;
        }
        run.remove(at);
        size--;
        if (run.size <= LONGEST / 4) {
            joinIfShort(place);
            joinIfShort(place - 1);
        }
    }

    /* merges a run with the next one */
    private void joinIfShort(int place) {
        if (place < 0 || place + 1 >= count) {
            return;
        }
        Run upper = runs[place + 1];
        if (upper.size == 0 || runs[place].size + upper.size <= LONGEST / 2) {
            runs[place].append(upper, 0);
            count--;
            System.arraycopy(runs, place + 2, runs, place + 1, count - place - 1);
            System.arraycopy(bounds, place + 2, bounds, place + 1, count - place - 1);
            Arrays.fill(runs, count, count + 1, null); // so that it can be garbage-collected
        }
    }

    /**
     * Removes the events that do not meet a condition from some runs.
     *
     * @param from a number in the first of these runs
     * @param most the number of runs
     * @return the number with which to continue, -1 after the last run
     */
    long retain(long from, int most, Condition condition) {
        int low = place(from);
        int high = low + Math.min(most, count - low);
        EventRuns kept = new EventRuns();
        for (int place = low; place < high; place++) {
            Run run = runs[place];
            for (int at = 0; at < run.size; at++) {
                if (condition.holds(run.numbers[at], run.objects[at])) {
                    kept.put(run.numbers[at], run.objects[at]);
                }
            }
            size -= run.size;
        }
        long next = high < count ? bounds[high] : -1;
        kept.bounds[0] = bounds[low];
        int end = low + kept.count; // full runs need no more places than the old ones
        System.arraycopy(kept.runs, 0, runs, low, kept.count);
        System.arraycopy(kept.bounds, 0, bounds, low, kept.count);
        System.arraycopy(runs, high, runs, end, count - high);
        System.arraycopy(bounds, high, bounds, end, count - high);
        Arrays.fill(runs, count - (high - end), count, null); // so that they can be garbage-collected
        count -= high - end;
        size += kept.size;
        return next;
    }

    int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** Returns the highest number, 0 if there is none. */
    public long last() {
        for (int place = count - 1; place >= 0; place--) {
            Run run = runs[place];
            if (run.size > 0) {
                return run.numbers[run.size - 1];
            }
        }
        return 0;
    }

    /** Returns the object under a number. */
    @Nullable
    public ObjectEntry<?, ?, ?> get(long number) {
        Run run = runs[place(number)];
        int at = run.find(number);
        return at < 0 ? null : run.objects[at];
    }

    /** Visits the objects under greater numbers, in ascending order. */
    public void forEachAbove(long number, Visitor action) {
        for (int place = place(number); place < count; place++) {
            Run run = runs[place];
            int found = run.find(number);
            for (int at = found < 0 ? -1 - found : found + 1; at < run.size; at++) {
                action.accept(run.numbers[at], run.objects[at]);
            }
        }
    }
}
