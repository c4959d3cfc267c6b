// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.internal.Conversion;
import org.crdt4j.internal.GenericType;
import org.crdt4j.internal.InlineClasses;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;
import org.crdt4j.internal.Shrinking;
import org.crdt4j.internal.UnsignedBits;
import org.jspecify.annotations.Nullable;

/**
 * Turns a value of JSON into one of a declared type, which is the reverse of {@link PlainValues}. JSON has one kind of numbers, and texts for
 * dates and similar classes. Nothing else is converted, so {@code "2"} is no number.
 */
final class JsonValues {

    /** Thrown for a value that does not fit. Its message continues a sentence that begins with the place of the value. */
    static final class Unfit extends RuntimeException {
        private static final long serialVersionUID = 1;

        Unfit(String message, @Nullable Throwable cause) {
            super(message, cause, false, false);
        }
    }

    private static final int MAX_QUOTED = 80;

    /* A number such as 1e999999999 is short in JSON, and would fill the heap as an integer. */
    private static final int MAX_EXPONENT = 1_000;

    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    private static final Map<Class<?>, Function<String, @Nullable Object>> PARSERS = Map.ofEntries(
            Map.entry(Character.class, text -> text.length() == 1 ? text.charAt(0) : null),
            Map.entry(Double.class, text -> NOT_FINITE.contains(text) ? Double.valueOf(text) : null),
            Map.entry(Float.class, text -> NOT_FINITE.contains(text) ? Float.valueOf(text) : null),
            Map.entry(byte[].class, text -> Base64.getDecoder().decode(text)),
            Map.entry(UUID.class, text -> ifWrittenAs(text, UUID.fromString(text))),
            Map.entry(Locale.class, JsonValues::localeOf),
            Map.entry(URI.class, URI::create),
            Map.entry(Currency.class, Currency::getInstance),
            Map.entry(Instant.class, Instant::parse),
            Map.entry(Duration.class, Duration::parse),
            Map.entry(Period.class, Period::parse),
            Map.entry(LocalDate.class, LocalDate::parse),
            Map.entry(LocalTime.class, LocalTime::parse),
            Map.entry(LocalDateTime.class, LocalDateTime::parse),
            Map.entry(OffsetTime.class, OffsetTime::parse),
            Map.entry(OffsetDateTime.class, OffsetDateTime::parse),
            Map.entry(ZonedDateTime.class, ZonedDateTime::parse),
            Map.entry(Year.class, Year::parse),
            Map.entry(YearMonth.class, YearMonth::parse),
            Map.entry(MonthDay.class, MonthDay::parse),
            Map.entry(ZoneId.class, ZoneId::of),
            Map.entry(ZoneOffset.class, ZoneOffset::of));

    private JsonValues() {}

    /**
     * Returns a plain value as a record has it.
     *
     * @throws Unfit if it is no value of the form
     */
    static Object of(ValueForm form, Object json) {
        Object value;
        try {
            value = converted(form, json);
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException | Conversion.Unknown _) {
            value = null;
        } catch (Conversion.Invalid | InvocationTargetException refusal) {
            throw new Unfit(
                    "cannot take " + describe(json) + ", which the constructor of "
                            + form.type().getName() + " refuses: " + refusal.getCause(),
                    refusal.getCause());
        }
        if (value == null) {
            throw unfit(form, json);
        }
        return value;
    }

    /** Returns the refusal of a value that has another class than a form. */
    static Unfit unfit(ValueForm form, @Nullable Object value) {
        String wanted = form.type().isEnum()
                ? "the name of one of " + PlainValues.of(Shrinking.constantsOf(form.type()))
                : "a value of the type " + (UnsignedBits.isType(form.declared()) ? "unsigned " : "")
                        + ValueForm.rawClass(form.declared()).getSimpleName();
        return new Unfit("takes " + wanted + ", and not " + describe(value), null);
    }

    static String describe(@Nullable Object value) {
        String text = PrintableText.escape(String.valueOf(value));
        String cut = text.length() > MAX_QUOTED ? text.substring(0, MAX_QUOTED) + "..." : text;
        return switch (value) {
            case null -> cut;
            case String _ -> "the text '" + cut + "'";
            case Map<?, ?> _, Collection<?> _ -> cut;
            default -> "the " + value.getClass().getSimpleName() + " " + cut;
        };
    }

    private static @Nullable Object converted(ValueForm form, Object json) throws InvocationTargetException {
        Class<?> type = form.type();
        Conversion conversion = form.conversion();
        ConstantNames constants = form.constants();
        if (conversion != null && !(RecordType.describes(type) && json instanceof Map)) {
            InlineClasses inline = InlineClasses.in(form.declared());
            Type held =
                    inline != null && UnsignedBits.isType(inline.stored()) ? inline.stored() : conversion.storedClass();
            Object stored = of(ValueForm.of(held, form.changes()), json);
            Object value = conversion.shown(stored, form.changes().registrations());
            return type.isInstance(value) ? value : null;
        } else if (constants != null) {
            return json instanceof String name ? constants.constantOf(name).orElse(null) : null;
        } else if (type == Optional.class) {
            return Optional.of(of(partOf(form, form.declared(), 0), json));
        } else if (json instanceof List<?> list && (type.isArray() || Collection.class.isAssignableFrom(type))) {
            return type.isArray() ? arrayOf(form, list) : collectionOf(form, list);
        } else if (json instanceof Map<?, ?> map && (Map.class.isAssignableFrom(type) || RecordType.describes(type))) {
            return RecordType.describes(type) ? recordOf(form, map) : mapOf(form, map);
        } else if (type.isInstance(json) && !UnsignedBits.isType(form.declared())) {
            return json;
        }
        Function<String, @Nullable Object> parser = PARSERS.get(type);
        return json instanceof String text && parser != null ? parser.apply(text) : numberOf(form, json);
    }

    private static @Nullable Object numberOf(ValueForm form, Object json) {
        Class<?> type = form.type();
        BigDecimal number = PlainValues.decimal(json);
        if (number == null || Math.abs((long) number.scale()) > MAX_EXPONENT) {
            return null;
        } else if (type == BigDecimal.class) {
            return number.scale() < 0 ? number.setScale(0) : number; // a double writes 10000000 as 1.0E7
        } else if (type == Double.class) {
            return Double.isFinite(number.doubleValue()) ? number.doubleValue() : null;
        } else if (type == Float.class) {
            return Float.isFinite(number.floatValue()) ? number.floatValue() : null;
        }
        return ValueForm.isInteger(type) ? form.counted(number.toBigIntegerExact()) : null;
    }

    private static Object collectionOf(ValueForm form, List<?> list) {
        ValueForm element = partOf(form, asSupertype(form, Iterable.class), 0);
        List<@Nullable Object> elements = new ArrayList<>();
        list.forEach(part -> elements.add(partOf(element, part)));
        return form.collections()
                .convert(
                        Set.class.isAssignableFrom(form.type())
                                ? Collections.unmodifiableSet(new LinkedHashSet<>(elements))
                                : Collections.unmodifiableList(elements));
    }

    private static Object arrayOf(ValueForm form, List<?> list) {
        Class<?> type = Objects.requireNonNull(form.type().getComponentType());
        ValueForm element = ValueForm.of(type, form.changes());
        Object array = Array.newInstance(type, list.size());
        for (int index = 0; index < list.size(); index++) {
            Array.set(array, index, partOf(element, list.get(index)));
        }
        return array;
    }

    private static Object mapOf(ValueForm form, Map<?, ?> map) {
        ValueForm keys = partOf(form, asSupertype(form, Map.class), 0);
        ValueForm values = partOf(form, asSupertype(form, Map.class), 1);
        Map<Object, @Nullable Object> entries = new LinkedHashMap<>();
        map.forEach((key, value) -> entries.put(of(keys, keyOf(keys, (String) key)), partOf(values, value)));
        return form.collections().convert(Collections.unmodifiableMap(entries));
    }

    /* The keys of JSON are texts. */
    private static Object keyOf(ValueForm form, String key) {
        if (form.type() == Boolean.class && (key.equals("true") || key.equals("false"))) {
            return key.equals("true");
        }
        return Number.class.isAssignableFrom(form.type()) ? new BigDecimal(key) : key;
    }

    private static Object recordOf(ValueForm form, Map<?, ?> map) throws InvocationTargetException {
        RecordType record = RecordType.of(form.type());
        for (Object key : map.keySet()) {
            if (!record.names().contains(key)) {
                throw new Unfit("has the components " + record.names() + ", and not " + describe(key), null);
            }
        }
        Map<Type, Type> arguments = TypeArgument.allOf(form.declared());
        List<@Nullable Object> values = new ArrayList<>();
        for (RecordPart part : record.parts()) {
            ValueForm component = ValueForm.of(TypeArgument.resolve(part.genericType(), arguments), form.changes());
            try {
                Object json = map.get(part.name());
                values.add(json == null && part.isNullable() ? null : partOf(component, json));
            } catch (Unfit unfit) {
                throw new Unfit("has a component " + part.name() + " that " + unfit.getMessage(), unfit.getCause());
            }
        }
        return record.construct(values.toArray());
    }

    private static @Nullable Object partOf(ValueForm form, @Nullable Object json) {
        if (json != null) {
            return of(form, json);
        } else if (ValueForm.rawClass(form.declared()).isPrimitive()) {
            throw unfit(form, null);
        }
        return form.type() == Optional.class ? Optional.empty() : null;
    }

    private static ValueForm partOf(ValueForm form, Type generic, int index) {
        return ValueForm.of(ValueForm.argument(generic, index), form.changes());
    }

    private static Type asSupertype(ValueForm form, Class<?> supertype) {
        return GenericType.asSupertype(TypeArgument.plain(form.declared()), supertype);
    }

    /* The parsers of these classes accept almost any text. */
    private static @Nullable Object ifWrittenAs(String text, Object value) {
        return value.toString().equalsIgnoreCase(text) ? value : null;
    }

    private static @Nullable Object localeOf(String text) {
        Locale locale = Locale.forLanguageTag(text.replace('_', '-'));
        return locale.toLanguageTag().equalsIgnoreCase(text) ? locale : ifWrittenAs(text, locale);
    }
}
