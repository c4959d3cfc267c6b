// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.LatestValues;
import org.crdt4j.events.Stock;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.register.StageRegister;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.sketch.BloomFilter;

/** Has a subject for each type of the API, so that the types of a new release join by themselves. {@link Lookups} has the handles that take parameters. */
public final class CallsProgram implements AnyCalls {
    static final String NAME = "x";
    private static final Pattern TYPE = Pattern.compile("(.*\\.(\\w+))#type\\(\\)");
    private static final Pattern IN_COLUMNS =
            Pattern.compile("(AddWins|RemoveWins|TwoPhase)Set|PnCounter|MultiMap|.*WinsFlag");

    private final Map<String, Function<Dice, Pair>> subjects = new TreeMap<>();
    private final Map<String, Function<VariedDice, Pair>> varied = new TreeMap<>();
    private final List<String> callbacks = new ArrayList<>();
    private final Set<Method> lookups = new HashSet<>();
    private Methods methods;
    private Methods variedMethods;

    @Override
    public List<String> use(Set<String> api) {
        methods = new Methods(api, false);
        variedMethods = new Methods(api, true);
        varied.clear();
        subjects.clear();
        lookups.clear();
        for (Method method : ReplicaObjects.class.getMethods()) {
            if (api.contains(ReplicaObjects.class.getName() + "#" + Methods.signatureOf(method))) {
                Lookups.of(method).ifPresent(lookup -> addLookup(subjectOf(method), method, lookup));
            }
        }
        for (String method : api) {
            try {
                addSubjectOf(method);
            } catch (ReflectiveOperationException missing) {
                throw new IllegalStateException("This version lacks " + method, missing);
            }
        }
        addSubjectsWithParameters();
        addAlias("handle record", "handle document");
        addAlias("plain record", "plain Document");
        addAlias("handle form", "handle text");
        addAlias("plain form", "plain Text");
        addAlias("handle actions", "handle Cases");
        return Stream.concat(
                        subjects.keySet().stream(), varied.keySet().stream().map(VARIED::concat))
                .toList();
    }

    /** Returns the methods of {@link ReplicaObjects} that the subjects call. */
    Set<Method> lookups() {
        return lookups;
    }

    /* The subjects named "record" write records to a document. */
    private static String subjectOf(Method lookup) {
        return switch (lookup.getName()) {
            case "record" -> "one record";
            case "distinctCount" -> "distinctCount" + (lookup.getParameterCount() > 1 ? " with a precision" : "");
            default -> lookup.getName();
        };
    }

    private void addAlias(String alias, String subject) {
        subjects.put(alias, subjects.get(subject));
        varied.put(alias, varied.get(subject));
    }

    private void addSubjectOf(String method) throws ReflectiveOperationException {
        Matcher type = TYPE.matcher(method);
        if (type.matches()) {
            Class<?> owner = Class.forName(type.group(1));
            if (Mergeable.class.isAssignableFrom(owner)) {
                addPlain(type.group(2), (CrdtType<?, ?, ?>)
                        owner.getMethod("type").invoke(null));
            } else if (OpCrdt.class.isAssignableFrom(owner)) {
                addOperations(type.group(2), owner.getMethod("type").invoke(null));
            }
        }
    }

    private void addSubjectsWithParameters() {
        Lateness lateness = Lateness.of(Duration.ofHours(1));
        Duration keep = Duration.ofHours(3);
        addHandle("Cases", (replica, _) -> Cases.of(replica, NAME, lateness, keep));
        addHandle("Stock", (replica, _) -> Stock.of(replica, NAME, lateness, keep));
        addHandle("Feed", (replica, _) -> Feed.of(replica, NAME, lateness, keep));
        addHandle("LatestValues", (replica, _) -> LatestValues.of(replica, NAME, lateness, keep));
        addPlain("StageRegister", StageRegister.type(Lookups.STAGES));
        addPlain("BloomFilter", BloomFilter.type(10, 0.1));
        addPlain("ObservedRemoveMap", ObservedRemoveMap.of(LastWriterWinsRegister.type()));
        varied.put(
                "plain map of sets", dice -> new SavedPair(dice, ObservedRemoveMap.of(AddWinsSet.type()), callbacks));
        varied.put(
                "handle map of texts",
                dice -> new StoredPair(dice, replica -> replica.mapOf(NAME, Text.type()), callbacks));
    }

    private void addLookup(String name, Method method, Lookups.Lookup lookup) {
        lookups.add(method);
        addHandle(name, lookup);
    }

    private void addHandle(String name, Lookups.Lookup lookup) {
        subjects.put("handle " + name, dice -> new Pair.Handles(dice, objects -> lookup.in(objects, dice)));
        varied.put("handle " + name, dice -> new StoredPair(dice, objects -> lookup.in(objects, dice), callbacks));
    }

    private void addPlain(String name, CrdtType<?, ?, ?> type) {
        subjects.put("plain " + name, dice -> new Pair.Plain(dice, type));
        varied.put("plain " + name, dice -> new SavedPair(dice, type, callbacks));
        if (IN_COLUMNS.matcher(name).matches()) {
            varied.put("column " + name, dice -> new ColumnPair(dice, type));
        }
    }

    @SuppressWarnings("unchecked") // the type parameters only have to agree with each other
    private <T extends OpCrdt<O, S, C>, O, S extends Delta<S>, C> void addOperations(String name, Object found)
            throws NoSuchMethodException {
        OpType<T, O, S> type = (OpType<T, O, S>) found;
        Method operations = ReplicaObjects.class.getMethod("operations", String.class, OpType.class);
        addLookup(name, operations, Lookups.with(operations, type));
        subjects.put("plain " + name, dice -> new Pair.Operations<T, O>(dice, type::create));
        varied.put("plain " + name, dice -> new EncodedPair<>(dice, type, callbacks));
    }

    @Override
    public List<Map<String, String>> run(String subject, int seed) {
        callbacks.clear();
        if (subject.startsWith(VARIED)) {
            VariedDice dice = new VariedDice(subject, seed);
            try (Pair pair = varied.get(subject.substring(VARIED.length())).apply(dice)) {
                return new Walk(subject, pair, dice, variedMethods, callbacks).steps();
            }
        }
        Dice dice = new Dice(subject, seed);
        try (Pair pair = subjects.get(subject).apply(dice)) {
            return new Walk(subject, pair, dice, methods, callbacks).steps();
        }
    }
}
