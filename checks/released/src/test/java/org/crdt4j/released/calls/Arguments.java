// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.document.Kind;
import org.crdt4j.document.Policy;
import org.crdt4j.events.Action;
import org.crdt4j.log.Reservation;
import org.crdt4j.op.SourceId;
import org.crdt4j.op.SourcePartition;
import org.crdt4j.replica.ReplicatedRecord;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.replica.ReplicatedTree;
import org.crdt4j.sequence.Cursor;
import org.crdt4j.sequence.History;
import org.crdt4j.tree.TreePlace;

/** Draws the arguments of the calls at one replica. A few of them are invalid. */
final class Arguments {
    private static final Set<Class<?>> FUNCTIONS = Set.of(
            Runnable.class,
            Consumer.class,
            BiConsumer.class,
            ObjLongConsumer.class,
            Function.class,
            UnaryOperator.class,
            Action.class);

    private static final Map<Class<?>, Function<Dice, Object>> SIMPLE = Map.ofEntries(
            Map.entry(int.class, dice -> dice.oneIn(10) ? dice.below(12) - 1 : dice.below(3)),
            Map.entry(long.class, dice -> dice.oneIn(40) ? Long.MAX_VALUE : dice.below(8) - 1L),
            Map.entry(BigInteger.class, dice -> BigInteger.valueOf(dice.below(8) - 1L)),
            Map.entry(boolean.class, dice -> dice.oneIn(2)),
            Map.entry(String.class, dice -> dice.oneIn(30) ? "" : dice.key(3)),
            Map.entry(String[].class, dice -> new String[] {dice.key(2)}),
            Map.entry(byte[].class, dice -> new byte[dice.below(3)]),
            Map.entry(UUID.class, dice -> new UUID(0, dice.below(3))),
            Map.entry(CharSequence.class, Dice::piece),
            Map.entry(Instant.class, Dice::time),
            Map.entry(HybridTimestamp.class, dice -> HybridTimestamp.of(dice.time())),
            Map.entry(Duration.class, Dice::duration),
            Map.entry(ReplicaId.class, dice -> ReplicaId.of(1L + dice.below(2))),
            Map.entry(Kind.class, dice -> dice.oneOf(List.of(Kind.REGISTER, Kind.COUNTER, Kind.TEXT))),
            Map.entry(TreePlace.class, Arguments::place),
            Map.entry(Record.class, dice -> dice.emptyRecord().edited(dice).edited(dice)),
            Map.entry(Class.class, dice -> dice.emptyRecord().getClass()));

    /* Only the library makes these, so they are taken from earlier results. */
    private static final Set<Class<?>> RETURNED = Set.of(Cursor.class, Dot.class, Reservation.class);

    private static final Set<Class<?>> OTHERS =
            Set.of(Object.class, Comparable.class, Collection.class, List.class, Set.class, Map.class, History.class);

    private static final Set<Class<?>> ONLY_VARIED = Set.of(Policy.class, SourceId.class, SourcePartition.class);
    private static final String TOPIC = "events";

    private final int side;
    private final Dice dice;
    private final BiFunction<Method, Class<?>, Object> functions;
    private final History history = new History();
    private final Map<Class<?>, Object> returned = new HashMap<>();
    private final List<Object> forms = new ArrayList<>();
    private final Map<String, Object> previous = new HashMap<>();
    private int offset;

    Arguments(int side, Dice dice, BiFunction<Method, Class<?>, Object> functions) {
        this.side = side;
        this.dice = dice;
        this.functions = functions;
    }

    static boolean existFor(Method method, boolean isVaried) {
        return Stream.of(method.getParameterTypes())
                .allMatch(type -> (isVaried && ONLY_VARIED.contains(type))
                        || Stream.of(SIMPLE.keySet(), FUNCTIONS, RETURNED, OTHERS)
                                .anyMatch(known -> known.contains(type)));
    }

    /** Keeps what the replica shows, for a form that is saved later. */
    void openForm(Object shown) {
        forms.add(shown);
    }

    void keep(Object result) {
        if (result != null && RETURNED.contains(result.getClass())) {
            returned.put(result.getClass(), result);
        }
    }

    Object[] of(Method method, Object target) {
        Class<?>[] types = method.getParameterTypes();
        String name = method.getName();
        Object form = forms.get(Math.max(0, forms.size() - 1 - dice.below(4)));
        if (name.equals("edit") && types.length == 2 && types[0] == String.class) {
            String text = form instanceof String shown ? shown : textOf(target);
            return new Object[] {text, Prose.edited(text, dice)};
        } else if (name.equals("edit") && form instanceof List<?> list && types[0] == List.class) {
            return new Object[] {list, dice.edited(list)};
        } else if (name.equals("replace") && types.length == 3 && form instanceof String && !dice.oneIn(4)) {
            return Prose.retypedLine(textOf(target), dice);
        } else if (name.equals("write") && form instanceof Editable shown && types[0] == Record.class) {
            return types.length == 1 ? new Object[] {shown.edited(dice)} : new Object[] {shown, shown.edited(dice)};
        } else if (name.equals("save") && target instanceof ReplicatedRecord<?> record) {
            Editable shown = shownIn(form, record);
            return new Object[] {shown, shown.edited(dice)};
        }
        boolean hasIds = target instanceof ReplicatedTable || target instanceof ReplicatedTree;
        boolean hasKeys = Stream.of("Map", "Tree", "RecordList")
                .anyMatch(target.getClass().getName()::contains);
        Object[] arguments = new Object[types.length];
        for (int index = 0; index < types.length; index++) {
            Type generic = method.getGenericParameterTypes()[index];
            if (FUNCTIONS.contains(types[index])) {
                arguments[index] = functions.apply(method, types[index]);
            } else if (types[index].isPrimitive() || !dice.oneIn(60)) {
                boolean isId = hasIds && generic.getTypeName().equals("I");
                arguments[index] = isId || (hasKeys && index == 0 && generic == Object.class)
                        ? dice.key(3)
                        : draw(types[index], generic);
            }
        }
        if (dice.isVaried()) {
            repeatSome(method, arguments);
        }
        return arguments;
    }

    /* A form of a table has all its records. If a record was absent, the user has edited an empty one. */
    private Editable shownIn(Object form, ReplicatedRecord<?> record) {
        String id = record.name().substring(record.name().indexOf('/') + 1);
        Object shown = form instanceof Map<?, ?> records ? records.get(id) : ((Optional<?>) form).orElse(null);
        return shown == null ? dice.emptyRecord() : (Editable) shown;
    }

    private static TreePlace<String> place(Dice dice) {
        return switch (dice.below(5)) {
            case 0, 1 -> TreePlace.top();
            case 2 -> TreePlace.under(dice.key(3));
            case 3 -> TreePlace.before(dice.key(3));
            default -> TreePlace.after(dice.key(3));
        };
    }

    /* Many rules concern a call that repeats an earlier one with a small change, or that refers to the same key. */
    private void repeatSome(Method method, Object[] arguments) {
        boolean repeats = dice.oneIn(3);
        for (int index = 0; index < arguments.length; index++) {
            Class<?> type = method.getParameterTypes()[index];
            String parameter = index + " " + type + " " + method.getGenericParameterTypes()[index];
            if (repeats && !FUNCTIONS.contains(type) && type != SourceId.class && !dice.oneIn(4)) {
                arguments[index] = previous.getOrDefault(parameter, arguments[index]);
            }
            previous.put(parameter, arguments[index]);
        }
    }

    /** Returns what only a varied history draws for a parameter, or null. */
    private Object drawVaried(Class<?> type) {
        Class<? extends Record> record = dice.emptyRecord().getClass().asSubclass(Record.class);
        if (type == Policy.class) {
            Policy<?> policy = Policy.of(record);
            return record == Cart.class && dice.oneIn(2) ? policy.orElse("day", DayOfWeek.MONDAY) : policy;
        } else if (type == SourceId.class) {
            return new SourceId(TOPIC, side, dice.oneIn(3) ? dice.below(offset + 2) : offset++);
        } else if (type == SourcePartition.class) {
            return new SourcePartition(TOPIC, dice.below(2));
        } else if (type == String[].class && dice.oneIn(2)) {
            String component = dice.oneOf(List.of(record.getRecordComponents())).getName();
            return dice.oneIn(2) ? new String[] {component} : new String[] {component, dice.key(2)};
        }
        return type == int.class && dice.oneIn(6) ? dice.below(1 << dice.below(9)) : null;
    }

    private static String textOf(Object target) {
        return String.valueOf(target instanceof Crdt<?, ?> plain ? plain.value() : target);
    }

    private Object draw(Class<?> type, Type generic) {
        Object varied = dice.isVaried() ? drawVaried(type) : null;
        if (varied != null) {
            return varied;
        } else if (SIMPLE.containsKey(type)) {
            return SIMPLE.get(type).apply(dice);
        } else if (type == History.class) {
            return history;
        } else if (type == Object.class || type == Comparable.class) {
            return type == Object.class ? element(generic) : dice.comparable();
        } else if (!(generic instanceof ParameterizedType) || RETURNED.contains(type)) {
            return returned.get(type);
        }
        Type[] parts = ((ParameterizedType) generic).getActualTypeArguments();
        if (type == Map.class) {
            return Map.of(dice.key(3), element(parts[1]));
        }
        List<Object> elements = Stream.generate(() -> element(parts[0]))
                .limit(1L + dice.below(2))
                .filter(Objects::nonNull)
                .toList();
        return type == Set.class ? new HashSet<>(elements) : elements;
    }

    /* The library names its type variables K for keys, P for parties, I for the items of a list of records, R for records and N for the nodes of a tree. */
    private Object element(Type type) {
        return switch (type.getTypeName().replace("? extends ", "")) {
            case "K", "P", "java.lang.String" -> dice.key(3);
            case "I" -> new Job.Visit(dice.key(3), dice.value());
            case "R" -> SIMPLE.get(Record.class).apply(dice);
            case "N" -> dice.key(5);
            case "java.lang.Long" -> (long) dice.below(4);
            default -> type instanceof Class<?> && type != Object.class ? returned.get(type) : dice.value();
        };
    }
}
