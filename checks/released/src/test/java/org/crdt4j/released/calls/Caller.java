// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.document.Document;
import org.crdt4j.document.Place;
import org.crdt4j.events.Action;
import org.crdt4j.op.OpReplica;
import org.crdt4j.replica.Handle;
import org.crdt4j.replica.ReplicatedRecord;
import org.crdt4j.tree.ReadableTree;

/** The application at one replica. It calls random methods, and passes functions that record their calls and may call further methods. */
final class Caller {
    private static final String OUTSIDE_OF_UPDATE = "outside of update: ";

    private static final int MAX_DEPTH = 4;

    final Arguments arguments;
    private final Dice dice;
    private final Methods methods;
    private final List<String> calls;
    private final List<String> callbacks;
    private final List<Object> targets = new ArrayList<>();

    /* The library refers weakly to the values of forms. While they are kept here, no result depends on the garbage collector. */
    private final List<Object> kept = new ArrayList<>();

    Caller(int side, Dice dice, Methods methods, List<String> calls, List<String> callbacks) {
        this.dice = dice;
        this.methods = methods;
        this.calls = calls;
        this.callbacks = callbacks;
        arguments = new Arguments(side, dice, this::function);
    }

    /** Calls one of the methods that pass a test. If that returns a part of the object, a method of that part is called too. */
    Object callAny(Object target, Predicate<Method> test) {
        return callAny(target instanceof TreeOfRecords both ? partOf(both) : target, test, false);
    }

    private Object partOf(TreeOfRecords both) {
        return dice.oneIn(3) ? both.table() : both.tree();
    }

    private Object callAny(Object target, Predicate<Method> test, boolean isForUpdate) {
        if (dice.isVaried()
                && target instanceof Document document
                && dice.emptyRecord() instanceof Job
                && dice.oneIn(3)) {
            calls.add("records");
            return callInside(document.at("visits").records(Job.Visit.class, "id"));
        }
        List<Method> all = methods.of(target.getClass()).stream()
                .filter(test)
                .filter(method -> dice.hasListeners() || !method.getName().startsWith("on"))
                .toList();
        if (all.isEmpty()) {
            throw new AssertionError(target.getClass() + " has no method to call.");
        }
        List<Method> writes = methods.writesAmong(all);
        List<Method> choices = writes.isEmpty() || dice.oneIn(2) ? all : writes;
        Method method = choices.get(dice.favourite(choices.size()));
        Object[] values = arguments.of(method, target);
        calls.add(method.getName() + Shown.of(values));
        if (target instanceof OpCrdt && Methods.makesOperation(method) && !isForUpdate) {
            return callOutsideOfUpdate(method, target, values);
        }
        targets.add(target);
        try {
            Object result = Methods.invoke(method, target, values);
            kept.add(Arrays.asList(values, result));
            arguments.keep(result);
            boolean isConfigured = method.getName().startsWith("with");
            boolean isPart = result instanceof Place
                    || result instanceof OpCrdt
                    || result instanceof ReplicatedRecord
                    || isConfigured;
            if (target instanceof OpReplica && method.getName().equals("snapshot")) {
                return SavedPair.messageIn((byte[]) result);
            }
            if (method.getName().equals("hiddenParts")) {
                return ((Map<?, ?>) result).keySet(); // the wording of its reasons is not promised
            }
            return isPart ? callInside(result) : result;
        } finally {
            targets.remove(targets.size() - 1);
        }
    }

    /* Such a call has no effect on any version, but its refusal is a difference, which ends the history. So it is rare. */
    private Object callOutsideOfUpdate(Method mutator, Object target, Object[] values) {
        if (dice.oneIn(20)) {
            callbacks.add(OUTSIDE_OF_UPDATE + Shown.resultOf(() -> Methods.invoke(mutator, target, values) != null));
        }
        return "nothing";
    }

    private Object callInside(Object part) {
        return targets.size() < MAX_DEPTH ? callAny(part, method -> true) : "nothing";
    }

    void listenTo(Object object) {
        Consumer<Object> listener = change -> callbacks.add("onChange[" + Shown.of(change) + "]");
        if (object instanceof Crdt<?, ?> plain) {
            plain.observe(listener);
        } else if (object instanceof OpReplica<?, ?> replica) {
            replica.object().observe(listener);
        } else if (object instanceof TreeOfRecords both) {
            listenTo(both.tree());
            listenTo(both.table());
        } else {
            callAny(object, method -> method.getName().equals("onChange"));
        }
    }

    private Object function(Method receiver, Class<?> type) {
        boolean fails =
                !receiver.getName().startsWith("on") && (type == Action.class ? !dice.oneIn(4) : dice.oneIn(12));
        return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, given) -> {
            if (method.getDeclaringClass() == Object.class) {
                return switch (method.getName()) {
                    case "equals" -> proxy == given[0];
                    case "hashCode" -> 0;
                    default -> fails ? "a failing function" : "a function";
                };
            } else if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, given);
            }
            callbacks.add(receiver.getName() + Shown.of(given == null ? List.of() : given));
            Object result = receiver.getName().startsWith("on")
                    ? null
                    : answer(receiver, given == null ? targets.get(targets.size() - 1) : given[0]);
            kept.add(Arrays.asList(given, result));
            if (fails) {
                throw new ArithmeticException("The function of the application fails.");
            }
            return result;
        });
    }

    private Object answer(Method receiver, Object given) {
        if (given instanceof Editable shown) {
            Editable edited = shown.edited(dice);
            calls.add("return " + Shown.of(edited));
            return edited;
        } else if (given instanceof OpCrdt && receiver.getName().matches("update|accept")) {
            return callAny(given, Methods::makesOperation, true);
        } else if (given instanceof Crdt
                || given instanceof OpCrdt
                || given instanceof Handle
                || given instanceof ReadableTree) {
            String result = Shown.of(callInside(given));
            callbacks.add("got " + result);
            return result;
        }
        return given;
    }
}
