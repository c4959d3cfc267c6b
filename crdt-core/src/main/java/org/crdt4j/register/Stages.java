// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.register;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.crdt.Lattice;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.error.IncompatibleTypeException;

/**
 * The stages of a {@link StageRegister}: their names, their order, and for any two stages the first one that comes after both. Immutable.
 *
 * <pre>{@code
 * Stages.builder()
 *         .path("created", "authorised", "captured", "disputed")
 *         .path("created", "rejected", "disputed")
 *         .build()
 * }</pre>
 */
public final class Stages implements Lattice<String>, Reissuable.SelfContained {

    /* joins.get(a).get(b) is the first stage that is not before a or b. All pairs are computed in advance, which also checks the
     * declaration. */

    private final String first;
    private final Map<String, Set<String>> notBefore;
    private final Map<String, Map<String, String>> joins;

    private Stages(String first, Map<String, Set<String>> notBefore, Map<String, Map<String, String>> joins) {
        this.first = first;
        this.notBefore = notBefore;
        this.joins = joins;
    }

    /** Creates a builder without stages. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Returns all stages.
     *
     * @return their names, in the order of declaration
     */
    public Set<String> names() {
        return joins.keySet();
    }

    /**
     * Returns whether a stage includes another one, that is, whether something in the first stage has reached the second.
     *
     * @param reached the current stage
     * @param stage the stage to test
     * @return whether {@code reached} is {@code stage} or comes after it
     */
    public boolean includes(String reached, String stage) {
        check(reached);
        return Objects.requireNonNull(notBefore.get(check(stage))).contains(reached);
    }

    String check(String stage) {
        if (!joins.containsKey(Objects.requireNonNull(stage, "stage"))) {
            throw new IllegalArgumentException("'" + stage + "' is not one of the stages " + joins.keySet());
        }
        return stage;
    }

    /** Returns the first stage. */
    @Override
    public String bottom() {
        return first;
    }

    /** Returns the first stage that is not before either of the two. */
    @Override
    public String join(String one, String other) {
        check(one);
        check(other);
        return Objects.requireNonNull(Objects.requireNonNull(joins.get(one)).get(other));
    }

    @Override
    public WireFormat<String> format() {
        return new WireFormat<>() {
            @Override
            public void write(String stage, WireOutput out) {
                out.writeValue(check(stage));
            }

            @Override
            public String read(WireInput in) {
                Object stage = in.readValue();
                if (!(stage instanceof String name) || !joins.containsKey(name)) {
                    throw new IncompatibleTypeException("'" + stage + "' is not one of the stages " + joins.keySet()
                            + ": all replicas must know the same stages");
                }
                return name;
            }
        };
    }

    @Override
    public String toString() {
        return joins.keySet().toString();
    }

    /** Collects the stages and their order, and checks them. Not thread-safe. */
    public static final class Builder {

        private final Map<String, Set<String>> next = new LinkedHashMap<>();

        private Builder() {}

        /**
         * Declares stages that follow one another. Stages with the same name on several paths are the same stage.
         *
         * @param stages their names, in order; at least one
         */
        public Builder path(String... stages) {
            if (stages.length == 0) {
                throw new IllegalArgumentException("a path needs a stage");
            }
            for (String stage : stages) {
                next.computeIfAbsent(Objects.requireNonNull(stage, "stage"), name -> new LinkedHashSet<>());
            }
            for (int index = 1; index < stages.length; index++) {
                Objects.requireNonNull(next.get(stages[index - 1])).add(stages[index]);
            }
            return this;
        }

        /**
         * Computes the joins and checks the declaration.
         *
         * @return the stages
         * @throws IllegalArgumentException if a stage comes after itself, if there is no single first stage, or if there are two stages
         * without a first common successor; the message names them
         */
        public Stages build() {
            Map<String, Set<String>> notBefore = new LinkedHashMap<>();
            next.keySet().forEach(stage -> notBefore.put(stage, reachable(stage)));
            Map<String, Map<String, String>> joins = new LinkedHashMap<>();
            for (String one : next.keySet()) {
                Map<String, String> row = new LinkedHashMap<>();
                next.keySet().forEach(other -> row.put(other, join(one, other, notBefore)));
                joins.put(one, row);
            }
            return new Stages(first(notBefore), notBefore, joins);
        }

        private Set<String> reachable(String from) {
            Set<String> reached = new LinkedHashSet<>();
            List<String> open = new ArrayList<>(List.of(from));
            while (!open.isEmpty()) {
                for (String stage : Objects.requireNonNull(next.get(open.remove(open.size() - 1)))) {
                    if (stage.equals(from)) {
                        throw new IllegalArgumentException("'" + from + "' comes after itself: remove the cycle");
                    }
                    if (reached.add(stage)) {
                        open.add(stage);
                    }
                }
            }
            reached.add(from);
            return reached;
        }

        private static String first(Map<String, Set<String>> notBefore) {
            return notBefore.keySet().stream()
                    .filter(stage ->
                            Objects.requireNonNull(notBefore.get(stage)).size() == notBefore.size())
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("no stage comes before all others of "
                            + notBefore.keySet() + ": declare a single initial stage"));
        }

        /* returns the common successor from which all the others can be reached */
        private static String join(String one, String other, Map<String, Set<String>> notBefore) {
            Set<String> after = new LinkedHashSet<>(Objects.requireNonNull(notBefore.get(one)));
            after.retainAll(Objects.requireNonNull(notBefore.get(other)));
            return after.stream()
                    .filter(stage ->
                            Objects.requireNonNull(notBefore.get(stage)).containsAll(after))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("'" + one + "' and '" + other + "' have "
                            + (after.isEmpty()
                                    ? "no stage after both"
                                    : "no first one among the stages after both, "
                                            + after.stream()
                                                    .sorted(Comparator.naturalOrder())
                                                    .toList())
                            + ": declare the stage that follows when both happen concurrently"));
        }
    }
}
