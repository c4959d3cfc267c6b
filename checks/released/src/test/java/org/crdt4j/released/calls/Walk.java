// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.document.Document;
import org.crdt4j.document.Policy;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Feed;
import org.crdt4j.events.LatestValues;
import org.crdt4j.events.Stock;
import org.crdt4j.op.OpReplica;
import org.crdt4j.replica.Handle;
import org.crdt4j.replica.HandleInternals;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.replica.ReplicatedObject;
import org.crdt4j.replica.ReplicatedRecord;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.sequence.Text;

/** One random history of calls and merges at two replicas. */
final class Walk {
    private static final List<String> KEYS = List.of("a", "b", "c");

    private final boolean isRecord;
    private final boolean isForm;
    private final boolean fillsInSteps;
    private final boolean isActions;
    private final IdentityHashMap<Method, Boolean> suitable = new IdentityHashMap<>();
    private final Pair pair;
    private final Dice dice;
    private final List<Caller> callers = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();
    private final List<String> callbacks;
    private final List<Map<String, String>> steps = new ArrayList<>();

    Walk(String subject, Pair pair, Dice dice, Methods methods, List<String> callbacks) {
        isRecord = subject.matches(".*(handle|plain) record");
        isForm = subject.endsWith(" form");
        fillsInSteps =
                isForm || subject.matches(".* (text|richText|Text|RichText|record|[dD]ocument|OpLastWriterWinsMap)");
        isActions = subject.endsWith(" actions");
        this.pair = pair;
        this.dice = dice;
        this.callbacks = callbacks;
        for (int side = 0; side < 2; side++) {
            callers.add(new Caller(side, dice, methods, calls, callbacks));
        }
    }

    List<Map<String, String>> steps() {
        prepare();
        steps.add(stepWith("nothing"));
        for (int left = dice.steps(); left > 0; left--) {
            dice.advance();
            int side = dice.oneIn(3) ? 1 : 0;
            calls.add("at " + side);
            steps.add(stepWith(Shown.resultOf(() -> act(side))));
        }
        if (dice.isVaried()) {
            calls.add("copy");
            steps.add(stepWith(Shown.resultOf(() -> pair.copyOf(0))));
        }
        return steps;
    }

    private void prepare() {
        Bean.CALLS.clear();
        if (isForm && pair.object(0) instanceof Text text) {
            text.append(Prose.START);
        } else if (isForm) {
            ((ReplicatedText) pair.object(0)).append(Prose.START);
        }
        pair.mergeInto(1);
        for (int side = 0; side < 2; side++) {
            read(side);
            fill(side);
            if (dice.hasListeners()) {
                callers.get(side).listenTo(pair.object(side));
            }
        }
    }

    /* For some subjects each call is a step, so that a listed correction covers that call and no others. */
    private void fill(int side) {
        for (int left = side == 0 ? dice.initialCalls() : 0; left > 0; left--) {
            String result = Shown.resultOf(() -> callOnce(side));
            if (fillsInSteps) {
                steps.add(stepWith(result, each -> valueOf(pair.object(each))));
            } else {
                callbacks.add(result);
            }
        }
    }

    /* A restart replaces the object, and its listeners are gone then. */
    private Object maintain(int side) {
        calls.add("maintain");
        Object before = pair.object(side);
        List<?> shown = pair.maintain(side);
        if (dice.hasListeners() && pair.object(side) != before) {
            callers.get(side).listenTo(pair.object(side));
        }
        return shown;
    }

    private List<String> callOnce(int side) {
        List<String> results = new ArrayList<>();
        pair.change(side, object -> results.add(call(side, object)));
        return results;
    }

    private Object act(int side) {
        if (dice.isVaried() && dice.oneIn(7)) {
            return maintain(side);
        }
        List<String> results = new ArrayList<>();
        if (dice.oneIn(6)) {
            calls.add("send");
            pair.mergeInto(1 - side);
        } else if (!isForm && dice.oneIn(10)) {
            calls.add("together");
            pair.together(side, object -> results.addAll(List.of(call(side, object), call(side, object))));
        } else {
            results.addAll(callOnce(side));
        }
        return String.join(", ", results);
    }

    private String call(int side, Object object) {
        Object result = callers.get(side).callAny(object, method -> suitable.computeIfAbsent(method, this::suits));
        if (result instanceof Tagged<?> operation) {
            pair.send(side, operation);
        }
        return Shown.of(result);
    }

    /* Records, forms and actions need several related calls in a row, which are too rare among all methods of their objects. */
    private boolean suits(Method method) {
        List<Class<?>> types = List.of(method.getParameterTypes());
        if (pair instanceof ColumnPair) { // other methods can show the random identity
            return Methods.writes(method) && !types.contains(Runnable.class);
        } else if (isActions) {
            return method.getName().matches("open|confirm|reject|upkeep|dueActions");
        } else if (isRecord) {
            return types.contains(Record.class)
                    || types.contains(Class.class)
                    || types.contains(Policy.class)
                    || (dice.isVaried() && method.getName().matches("at|update|delete"))
                    || method.getName().matches("clear|exists");
        }
        return !isForm
                || method.getName().matches("edit|undo")
                || (method.getName().equals("replace") && types.size() == 3);
    }

    private Map<String, String> stepWith(String result) {
        return stepWith(result, this::read);
    }

    private Map<String, String> stepWith(String result, IntFunction<Object> reader) {
        String values = Shown.resultOf(() -> reader.apply(0)) + " | " + Shown.resultOf(() -> reader.apply(1));
        Map<String, String> step = Map.of(
                AnyCalls.SETTING, dice.setting(),
                AnyCalls.CLOCK, dice.now.toString(),
                AnyCalls.CALL, String.join("; ", calls),
                AnyCalls.VALUES, values,
                AnyCalls.RESULT, result,
                AnyCalls.CALLBACKS, String.join("; ", callbacks),
                AnyCalls.VERSIONS, Shown.resultOf(() -> List.of(pair.version(0), pair.version(1))),
                AnyCalls.PUSHES, String.valueOf(pair.pushed()),
                AnyCalls.GETTERS, Bean.CALLS.toString());
        calls.clear();
        callbacks.clear();
        Bean.CALLS.clear();
        return step;
    }

    /* A record shows a change in place even if it was not stored, so the stored fields are read too. */
    private Object read(int side) {
        Object object = pair.object(side);
        Object value = valueOf(object);
        // The value of a table or a tree ends with its records by ID.
        boolean hasTable = object instanceof ReplicatedTable || object instanceof TreeOfRecords;
        Object form = hasTable ? ((List<?>) value).getLast() : value;
        if (isRecord) {
            Class<? extends Record> type = dice.emptyRecord().getClass().asSubclass(Record.class);
            form = object instanceof Document plain ? plain.read(type) : ((ReplicatedDocument) object).read(type);
        }
        callers.get(side).arguments.openForm(form);
        return isRecord ? List.of(form, value) : value;
    }

    private static Object valueOf(Object object) {
        if (object instanceof Handle<?, ?> handle) {
            return HandleInternals.current(handle);
        } else if (object instanceof ReplicatedObject<?, ?, ?> any) {
            return any.read(Shown::of);
        } else if (object instanceof ReplicatedRecord<?> record) {
            return record.find();
        } else if (object instanceof ReplicatedTable<?, ?> table) {
            return List.of(table.ids(), table.snapshot());
        } else if (object instanceof TreeOfRecords both) {
            return List.of(both.nodes(), both.table().snapshot());
        } else if (object instanceof OpReplica<?, ?> replica) {
            return replica.object().value();
        } else if (object instanceof Cases<?> cases) {
            return KEYS.stream().map(cases::get).toList();
        } else if (object instanceof Stock stock) {
            return KEYS.stream().map(stock::available).toList();
        } else if (object instanceof Feed<?> feed) {
            return feed.newest(KEYS.size());
        }
        return object instanceof LatestValues<?> latest ? latest.snapshot() : ((Crdt<?, ?>) object).value();
    }
}
