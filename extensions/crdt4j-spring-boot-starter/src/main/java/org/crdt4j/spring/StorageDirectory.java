// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * Chooses the directory of the storage. The path that Spring binds may not be the one that was written: Spring prefers a resource with that
 * name, even to an absolute path, and it keeps a placeholder that has no value. Releases up to 0.10.0 created storages in those places. Such a
 * storage stays in use, since it has the data.
 */
final class StorageDirectory {

    static final String PROPERTY = "crdt4j.storage.directory";

    private static final Logger LOGGER = System.getLogger("org.crdt4j.spring");
    private static final String FILES = "the files snapshot-*, journal-* and state";

    /* A single letter is a drive of Windows. */
    private static final Pattern URL_PREFIX = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]+:");

    /* The dash is what remains of a default in the syntax of a shell, as in ${VOLUME:-/data}. */
    private static final Pattern SHELL_SYNTAX = Pattern.compile("^(~/|-\\.?/|[\"'\\s])|\\s$");

    private StorageDirectory() {}

    /**
     * Returns the directory to open, and warns if the data is not safe there.
     *
     * @param bound the path that Spring has made of the property
     * @throws IllegalStateException if a new storage would be in a folder that is named like a placeholder, in one that an empty
     *     variable has chosen, or in the class path
     */
    static Path choose(Path bound, Environment environment) {
        String text = textIn(Binder.get(environment)).orElseGet(bound::toString);
        Optional<String> placeholder = Placeholders.firstIn(text);
        if (placeholder.isPresent() && hasStorage(bound)) {
            warn(
                    bound,
                    "because the placeholder " + placeholder.get() + " has no value. Stop the application, move "
                            + FILES + " to the directory that you mean, and set that variable");
            return bound;
        }
        Placeholders.requireResolved(PROPERTY, text);
        boolean mayBeResource = !URL_PREFIX.matcher(text).lookingAt() && bound.isAbsolute() && Files.exists(bound);
        Path written = mayBeResource ? Path.of(text).normalize() : bound;
        if (text.startsWith("classpath:")) {
            if (!hasStorage(bound)) {
                throw new SettingException(
                        "The directory in " + PROPERTY
                                + " is in the class path, where the next build or container would delete"
                                + " the storage",
                        "Set " + PROPERTY + " to an absolute path on a volume",
                        null);
            }
            warnOfResources(bound, "move " + FILES + " to another directory, and name that in " + PROPERTY);
        } else if (!isSame(written, bound) && hasStorage(bound)) {
            warnOfResources(bound, howToMoveTo(written));
            return bound;
        }
        checkVariables(written, environment);
        if (SHELL_SYNTAX.matcher(text).find()) {
            warn(
                    written,
                    "because a tilde, a dash, quotes and blanks in " + PROPERTY + " are part of the name. Stop the"
                            + " application, move " + FILES
                            + " to the directory that you mean, and correct the property");
        }
        warnOfStorageLeftBehind(written, environment);
        return written;
    }

    /** Returns the variable in the property that is empty, unless a default in its placeholder shows that it may be. */
    static Optional<String> emptyVariableIn(Environment environment) {
        return Placeholders.firstEmptyIn(unresolvedText(environment), (ConfigurableEnvironment) environment);
    }

    static SettingException refusalOf(String variable, String consequence) {
        return new SettingException(
                "The placeholder ${" + variable + "} in " + PROPERTY + " is empty, so " + consequence,
                "Give that variable a value. If it may be empty, write ${" + variable + ":} in " + PROPERTY,
                null);
    }

    private static void checkVariables(Path directory, Environment environment) {
        emptyVariableIn(environment).ifPresent(variable -> {
            if (!hasStorage(directory)) {
                throw refusalOf(variable, "a new storage would be in '" + directory.toAbsolutePath() + "'");
            }
            warn(
                    directory,
                    "because the placeholder ${" + variable + "} is empty. Stop the application, move " + FILES
                            + " to the directory that you mean, and set that variable");
        });
    }

    private static void warnOfResources(Path directory, String remedy) {
        warn(
                directory,
                "among the resources of the application, where the next build or container deletes it. Stop the"
                        + " application, " + remedy);
    }

    /* The files of two storages must never be mixed, and either one may have changes that the other lacks. */
    private static String howToMoveTo(Path written) {
        String target = "'" + written.toAbsolutePath() + "'";
        return hasStorage(written)
                ? "and choose between this storage and a second one in " + target + ", which is not opened. Move "
                        + FILES + " of the one that you do not need to a backup, and keep those of the other in "
                        + target
                : "and move " + FILES + " to " + target;
    }

    /* The operator has set the missing variable, but has not moved the data. */
    private static void warnOfStorageLeftBehind(Path directory, Environment environment) {
        String unresolved = unresolvedText(environment).replaceFirst("^file:", "");
        try {
            Path earlier = Path.of(unresolved);
            if (Placeholders.firstIn(unresolved).isPresent() && hasStorage(earlier) && !isSame(earlier, directory)) {
                warn(
                        directory,
                        "but a start without the variable has left a second one in '" + earlier.toAbsolutePath()
                                + "', which is not opened. If you need its data, stop the application and exchange the"
                                + " contents of the two directories. Move the unused directory to a backup");
            }
        } catch (InvalidPathException | UncheckedIOException unusable) {
            LOGGER.log(Level.DEBUG, "no storage can be read in " + unresolved, unusable);
        }
    }

    private static String unresolvedText(Environment environment) {
        return textIn(new Binder(ConfigurationPropertySources.get(environment))).orElse("");
    }

    /* A test may give the property a Path instead of a text. */
    private static Optional<String> textIn(Binder binder) {
        Object value = binder.bind(PROPERTY, Object.class).orElse(null);
        return value instanceof CharSequence text ? Optional.of(text.toString()) : Optional.empty();
    }

    /* The working directory may be on the class path, and a folder of resources may be a link to the volume. */
    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException oneIsMissing) {
            return false;
        }
    }

    private static boolean hasStorage(Path directory) {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(directory, "{snapshot,journal}-" + "[0-9]".repeat(19))) {
            return files.iterator().hasNext();
        } catch (IOException e) {
            throw new UncheckedIOException("the directory " + directory + " may have a storage, but cannot be read", e);
        }
    }

    private static void warn(Path directory, String explanation) {
        LOGGER.log(Level.WARNING, "the storage is in '" + directory.toAbsolutePath() + "', " + explanation);
    }
}
