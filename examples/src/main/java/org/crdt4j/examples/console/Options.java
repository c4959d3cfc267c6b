// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.console;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The options of a command: {@code --name value}, {@code --name=value}, or a flag without a value, in any order, each at most once. */
public final class Options {

    private final Map<String, String> values;

    private Options(Map<String, String> values) {
        this.values = values;
    }

    /**
     * Parses options that all have a value.
     *
     * @param arguments the arguments after the command
     * @param known the names of the options, with the dashes
     * @throws UsageException if an option is unknown, has no value, or is given twice
     */
    public static Options parse(List<String> arguments, Set<String> known) throws UsageException {
        return parse(arguments, known, Set.of());
    }

    /**
     * Parses options and flags.
     *
     * @param arguments the arguments after the command
     * @param known the names of the options with a value, with the dashes
     * @param flags the names of the options without a value
     * @throws UsageException if an option is unknown, has no value, or is given twice
     */
    public static Options parse(List<String> arguments, Set<String> known, Set<String> flags) throws UsageException {
        Map<String, String> values = new HashMap<>();
        for (int index = 0; index < arguments.size(); index++) {
            String argument = arguments.get(index);
            int equals = argument.indexOf('=');
            String name = equals < 0 ? argument : argument.substring(0, equals);
            if (flags.contains(argument)) {
                put(values, argument, "");
                continue;
            }
            if (!known.contains(name)) {
                throw new UsageException("unknown option " + argument);
            }
            if (equals < 0 && ++index == arguments.size()) {
                throw new UsageException(name + " needs a value");
            }
            String value = equals < 0 ? arguments.get(index) : argument.substring(equals + 1);
            put(values, name, value);
        }
        return new Options(values);
    }

    private static void put(Map<String, String> values, String name, String value) throws UsageException {
        if (values.put(name, value) != null) {
            throw new UsageException(name + " was given twice");
        }
    }

    /**
     * Returns whether a flag was given.
     *
     * @param flag its name, with the dashes
     * @return true if it was given
     */
    public boolean has(String flag) {
        return values.containsKey(flag);
    }

    /**
     * Returns the value of an optional option.
     *
     * @param name its name, with the dashes
     * @return its value, empty if it was not given
     */
    public Optional<String> find(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /**
     * Returns the value of a required option.
     *
     * @param name its name, with the dashes
     * @throws UsageException if it was not given
     */
    public String get(String name) throws UsageException {
        return find(name).orElseThrow(() -> new UsageException(name + " is missing"));
    }
}
