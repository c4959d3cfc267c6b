// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.math.BigDecimal;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.error.IncompatibleTypeException;
import org.jspecify.annotations.Nullable;

/** Keeps a write of JSON or by path from storing what none of the known classes of its record can read. */
@InternalApi
public final class ExpectedValues {

    private static final Map<Class<?>, Function<String, Object>> PARSERS = Map.of(
            UUID.class, UUID::fromString,
            URI.class, URI::create,
            Instant.class, Instant::parse,
            Duration.class, Duration::parse,
            LocalDate.class, LocalDate::parse,
            LocalTime.class, LocalTime::parse,
            LocalDateTime.class, LocalDateTime::parse,
            OffsetDateTime.class, OffsetDateTime::parse,
            ZonedDateTime.class, ZonedDateTime::parse);

    private ExpectedValues() {}

    /** Runs mutators, each of which refuses a value that the classes cannot read. */
    public static void update(Document document, List<Policy<?>> classes, Consumer<? super Document> mutators) {
        List<Policy<?>> outer = document.expected;
        document.expected = classes;
        try {
            mutators.accept(document);
        } finally {
            document.expected = outer;
        }
    }

    /** Writes JSON, unless the record could not be read any more. A record that is unreadable already can be repaired in steps. */
    public static void write(Document document, List<Policy<?>> classes, Map<String, ?> before, Map<String, ?> after) {
        Consumer<Document> write = any -> any.writeMap(before, after);
        if (!classes.isEmpty()) {
            var frozen = DocumentInternals.frozen(document);
            Document trial = frozen.get();
            update(trial, classes, write);
            RuntimeException failure = failureOf(trial, classes);
            if (failure != null && failureOf(frozen.get(), classes) == null) {
                Throwable cause = failure.getCause() != null ? failure.getCause() : failure;
                throw new IllegalArgumentException(
                        document.description() + " would be no "
                                + classes.get(0).type().getName() + " any more, so nothing was written: " + cause,
                        cause);
            }
        }
        update(document, classes, write);
    }

    private static @Nullable RuntimeException failureOf(Document document, List<Policy<?>> classes) {
        RuntimeException last = null;
        for (Policy<?> policy : classes) {
            try {
                document.hasRecord(policy);
                return null;
            } catch (IncompatibleTypeException | IllegalStateException | ArithmeticException failure) {
                last = failure;
            }
        }
        return last;
    }

    /** Refuses a value for a path. */
    static void check(Place place, Kind kind, Object value) {
        if (!place.document().expected.isEmpty()) {
            fitted(place, kind::equals, value, false);
        }
    }

    /** Returns a value of JSON in the class of its component, or refuses it. */
    static Object ofJson(Place place, Object value) {
        if (place.document().expected.isEmpty()) {
            return value;
        }
        Set<Kind> kinds = place.kinds();
        return fitted(place, kind -> kinds.isEmpty() || kinds.contains(kind), value, true);
    }

    private static Object fitted(Place place, Predicate<Kind> kinds, Object value, boolean isJson) {
        List<ValueForm> forms = new ArrayList<>();
        for (Policy<?> policy : place.document().expected) {
            FieldForm field = fieldIn(place.document().bound(policy), place.names());
            if (field != null && field.kind() != Kind.DOCUMENT && kinds.test(field.kind())) {
                forms.add(field.form());
            }
        }
        if (forms.isEmpty() || forms.stream().anyMatch(form -> reads(form, value))) {
            return value;
        }
        for (ValueForm form : isJson ? forms : List.<ValueForm>of()) {
            Object parsed = parsed(form, value);
            if (reads(form, parsed)) {
                return parsed;
            }
        }
        throw new IllegalArgumentException("the field " + place + " has the type "
                + forms.get(0).declared().getTypeName() + ", and the "
                + value.getClass().getSimpleName() + " '"
                + PrintableText.escape(value.toString()) + "' is no such value");
    }

    private static @Nullable FieldForm fieldIn(Policy<?> record, List<String> path) {
        List<Component> owners = record.ownersOf(new FieldName(path.get(0), Kind.REGISTER));
        return owners.size() == 1 ? below(owners.get(0).field(), path.subList(1, path.size())) : null;
    }

    private static @Nullable FieldForm below(FieldForm field, List<String> path) {
        if (field.compound() instanceof FormerRegister former) {
            return below(former.declared(), path);
        } else if (path.isEmpty()) {
            return field;
        }
        MapForm map = field.entries();
        FieldForm inner = map != null ? map.values() : field.compound() instanceof ListForm list ? list.item() : null;
        if (inner != null) {
            return below(inner, path.subList(1, path.size()));
        }
        return field.holdsRecord() ? fieldIn(field.nested(), path) : null;
    }

    private static boolean reads(ValueForm form, Object value) {
        try {
            return form.shown(value, "")
                    .filter(shown -> !(shown instanceof InvalidValue))
                    .isPresent();
        } catch (IncompatibleTypeException | ArithmeticException _) {
            return false;
        }
    }

    /* JSON has one kind of numbers, and texts for dates and the like. Any other value is returned as it is. */
    private static Object parsed(ValueForm form, Object value) {
        Class<?> type = form.type();
        ValueForm element = form.element();
        BigDecimal number = PlainValues.decimal(value);
        try {
            if (element != null && value instanceof List<?> list) {
                List<Object> parts = list.stream()
                        .map(part -> part == null || reads(element, part) ? part : parsed(element, part))
                        .map(Object.class::cast)
                        .toList();
                return type == Set.class ? new LinkedHashSet<>(parts) : parts;
            } else if (number != null && type == BigDecimal.class) {
                return number;
            } else if (number != null && type == Double.class) {
                return number.doubleValue();
            } else if (number != null && type == Float.class) {
                return number.floatValue();
            } else if (number != null && ValueForm.isInteger(type)) {
                return form.exact(number.longValueExact());
            } else if (value instanceof String text && PARSERS.containsKey(type)) {
                Object result = PARSERS.get(type).apply(text);
                return type != UUID.class || result.toString().equalsIgnoreCase(text) ? result : value;
            }
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException _) {
            // the caller refuses it
        }
        return value;
    }
}
