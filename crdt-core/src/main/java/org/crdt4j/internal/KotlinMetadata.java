// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.crdt4j.internal.RecordPart.Nullness;
import org.jspecify.annotations.Nullable;

/**
 * The primary constructor of a data class or a value class, and the cases of a sealed type, from the annotation {@code kotlin.Metadata}. Only that has the names, the nullability and the
 * presence of defaults. Its element {@code d1} holds two Protocol Buffers messages, one byte in each character: a table with its length,
 * and the class. Names are indexes into {@code d2}. Reading these few fields here spares applications the megabytes of kotlin-reflect.
 *
 * @param parameters the parameters, in their order
 * @param isObject whether the class is declared with {@code object} instead; then it has no parameters
 */
record KotlinMetadata(List<Parameter> parameters, boolean isObject) {

    /** A parameter. The name of its class is that of the JVM, and is empty for a type parameter and for Kotlin's built-in classes. */
    record Parameter(String name, Nullness nullness, boolean hasDefault, String className) {

        /** Returns the class that Kotlin declares, if that is a value class. The field may have the wrapped class instead. */
        @Nullable
        Class<?> valueClassIn(Class<?> owner) {
            Class<?> declared = find(className, owner);
            return declared != null && InlineClasses.isValueClass(declared) ? declared : null;
        }
    }

    /* the message of a class, and the strings that it refers to */
    private record Declaration(Message type, List<String> names) {

        List<Parameter> parameters() {
            List<Parameter> parameters = new ArrayList<>();
            for (Message constructor : type.messages(CONSTRUCTOR_OF_CLASS)) {
                if ((constructor.number(FLAGS) & IS_SECONDARY) == 0) {
                    constructor.messages(PARAMETER_OF_CONSTRUCTOR).forEach(each -> parameters.add(parameterOf(each)));
                }
            }
            return parameters;
        }

        private Parameter parameterOf(Message parameter) {
            Message declared = parameter.messages(TYPE_OF_PARAMETER).get(0);
            return new Parameter(
                    names.get(parameter.number(NAME_OF_PARAMETER)),
                    nullnessOf(declared),
                    (parameter.number(FLAGS) & DECLARES_DEFAULT) != 0,
                    declared.values(CLASS_OF_TYPE).isEmpty() ? "" : className(declared.number(CLASS_OF_TYPE)));
        }

        List<String> cases() {
            List<String> cases = new ArrayList<>();
            for (Value packed : type.values(CASES_OF_CLASS)) {
                for (Input input = new Input(packed.bytes()); input.position < input.bytes.length(); ) {
                    cases.add(className(input.varint()));
                }
            }
            return cases;
        }

        /* A name is either a descriptor, or has the form package/Outer.Inner. */
        private String className(int index) {
            String name = names.get(index);
            return (name.endsWith(";") ? name.substring(1, name.length() - 1) : name)
                    .replace('.', '$')
                    .replace('/', '.');
        }
    }

    /* numbers of fields */
    private static final int FLAGS = 1;
    private static final int CONSTRUCTOR_OF_CLASS = 8;
    private static final int CASES_OF_CLASS = 16;
    private static final int PARAMETER_OF_CONSTRUCTOR = 2;
    private static final int NAME_OF_PARAMETER = 2;
    private static final int TYPE_OF_PARAMETER = 3;
    private static final int TYPE_IS_NULLABLE = 3;
    private static final int CLASS_OF_TYPE = 6;

    /* bits of the flags */
    private static final int KIND_OF_CLASS = 7 << 6; // 0 for a class, as opposed to an object, an interface or an enum
    private static final int OBJECT = 5 << 6;
    private static final int IS_DATA = 1 << 10;
    private static final int IS_SECONDARY = 1 << 4;
    private static final int DECLARES_DEFAULT = 1 << 1;

    List<String> names() {
        return parameters.stream().map(Parameter::name).toList();
    }

    /** Reads the metadata of a class; empty if it is neither a data class nor an object, or if its metadata cannot be read. */
    static Optional<KotlinMetadata> of(Class<?> type) {
        return read(type, declared -> {
            int flags = declared.type.number(FLAGS);
            if ((flags & KIND_OF_CLASS) == OBJECT) {
                return new KotlinMetadata(List.of(), true);
            }
            return (flags & (KIND_OF_CLASS | IS_DATA)) == IS_DATA
                    ? new KotlinMetadata(declared.parameters(), false)
                    : null;
        });
    }

    /** Returns the value class that a value class wraps, if it wraps one. */
    static Optional<Class<?>> valueClassWrappedBy(Class<?> valueClass) {
        return read(valueClass, declared -> declared.parameters().get(0).valueClassIn(valueClass));
    }

    /** Returns the direct subclasses of a sealed type, and none for any other class. The result is empty if the class has no metadata. */
    static Optional<List<Class<?>>> casesOf(Class<?> type) {
        return read(type, declared -> {
            List<Class<?>> cases = new ArrayList<>();
            declared.cases()
                    .forEach(name -> Optional.ofNullable(find(name, type)).ifPresent(cases::add));
            return cases;
        });
    }

    private static @Nullable Class<?> find(String name, Class<?> user) {
        try {
            return name.isEmpty() ? null : Class.forName(name, false, user.getClassLoader());
        } catch (ClassNotFoundException | LinkageError onlyInKotlin) { // such as kotlin.Function1
            return null;
        }
    }

    private static <T> Optional<T> read(Class<?> type, Function<Declaration, @Nullable T> part) {
        for (Annotation annotation : type.getDeclaredAnnotations()) {
            Class<?> kind = annotation.annotationType();
            try {
                if (kind.getName().equals("kotlin.Metadata")
                        && Objects.equals(kind.getMethod("k").invoke(annotation), 1)) {
                    String data =
                            String.join("", (String[]) kind.getMethod("d1").invoke(annotation));
                    String[] names = (String[]) kind.getMethod("d2").invoke(annotation);
                    return parse(data, names).map(part);
                }
            } catch (ReflectiveOperationException | IndexOutOfBoundsException unreadable) {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    private static Optional<Declaration> parse(String data, String[] names) {
        if (!data.startsWith("\0")) {
            return Optional.empty();
        }
        Input input = new Input(data.substring(1));
        input.delimited();
        return Optional.of(new Declaration(Message.of(input), List.of(names)));
    }

    private static Nullness nullnessOf(Message type) {
        if (type.number(TYPE_IS_NULLABLE) != 0) {
            return Nullness.NULLABLE;
        }
        return type.values(CLASS_OF_TYPE).isEmpty() ? Nullness.UNSPECIFIED : Nullness.NOT_NULL;
    }

    /** A field of a message, which has either a number or bytes. */
    private record Value(int field, int number, String bytes) {}

    private record Message(List<Value> all) {

        static Message of(Input input) {
            List<Value> all = new ArrayList<>();
            while (input.position < input.bytes.length()) {
                int key = input.varint();
                all.add(
                        switch (key & 7) {
                            case 0 -> new Value(key >>> 3, input.varint(), "");
                            case 1 -> new Value(key >>> 3, 0, input.take(Long.BYTES));
                            case 5 -> new Value(key >>> 3, 0, input.take(Integer.BYTES));
                            default -> new Value(key >>> 3, 0, input.delimited());
                        });
            }
            return new Message(all);
        }

        List<Value> values(int field) {
            return all.stream().filter(value -> value.field() == field).toList();
        }

        /* none of the bits that are read here is set in the default of an absent field */
        int number(int field) {
            List<Value> values = values(field);
            return values.isEmpty() ? 0 : values.get(0).number();
        }

        List<Message> messages(int field) {
            return values(field).stream()
                    .map(value -> of(new Input(value.bytes())))
                    .toList();
        }
    }

    private static final class Input {

        private final String bytes;
        private int position;

        Input(String bytes) {
            this.bytes = bytes;
        }

        int varint() {
            long value = 0;
            for (int shift = 0; ; shift += 7) {
                char next = bytes.charAt(position++);
                value |= (long) (next & 0x7f) << shift;
                if (next < 0x80) {
                    return (int) value;
                }
            }
        }

        String delimited() {
            return take(varint());
        }

        String take(int length) {
            position += length;
            return bytes.substring(position - length, position);
        }
    }
}
