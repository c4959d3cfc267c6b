// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.crdt4j.spaces.threads.ApplicationCode;
import org.crdt4j.spaces.threads.SerialQueue;
import org.crdt4j.threads.Workers;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteInput;
import org.jspecify.annotations.Nullable;

/** The application's hooks, and the editors at this process that they are told about. Thread-safe. */
final class Hooks {

    private static final int LAST_KIND_OF_HOCUSPOCUS = 10;
    private static final long CLOSING_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** What the builder has been given. */
    static final class Settings {
        @Nullable
        BiConsumer<? super String, ? super YDocument> firstContent;

        @Nullable
        Consumer<? super YChangedDocument> onChanged;

        @Nullable
        Consumer<? super YEditor> onConnect;

        @Nullable
        Consumer<? super YEditor> onDisconnect;

        @Nullable
        Consumer<? super YMessage> onStateless;

        @Nullable
        Consumer<? super YCustomMessage> onCustomMessage;

        Duration quiet = Duration.ofSeconds(2);
        Duration longestWait = Duration.ofSeconds(10);

        boolean needsSpaces() {
            return firstContent != null || onChanged != null;
        }
    }

    /** Runs the calls that no queue of a document waits for. */
    final Workers threads;

    private final Rooms rooms;

    private final @Nullable Consumer<? super YEditor> onConnect;
    private final @Nullable Consumer<? super YEditor> onDisconnect;
    private final @Nullable Consumer<? super YMessage> onStateless;
    private final @Nullable Consumer<? super YCustomMessage> onCustomMessage;

    /* By document, in the order of their connects. A list is used only within compute. */
    private final Map<String, List<YEditor>> connected = new ConcurrentHashMap<>();

    Hooks(Settings settings, Rooms rooms) {
        this.rooms = rooms;
        threads = Workers.unlimited("crdt4j-editors-hooks", rooms.failure);
        onConnect = settings.onConnect;
        onDisconnect = settings.onDisconnect;
        onStateless = settings.onStateless;
        onCustomMessage = settings.onCustomMessage;
    }

    /** Returns whether a protocol leaves a kind of message to the application. */
    static boolean isCustom(Protocol protocol, long kind) {
        return kind > (protocol == Protocol.HOCUSPOCUS ? LAST_KIND_OF_HOCUSPOCUS : Messages.ASK_PRESENCE);
    }

    List<YEditor> connected(String document) {
        List<YEditor> copy = new ArrayList<>();
        connected.computeIfPresent(document, (same, editors) -> {
            copy.addAll(editors);
            return editors;
        });
        return List.copyOf(copy);
    }

    Set<String> openDocuments() {
        return Collections.unmodifiableSet(new TreeSet<>(connected.keySet()));
    }

    /** Returns the record of one document on one socket. */
    Visit newVisit() {
        return new Visit();
    }

    /** Lets the threads end, and waits a few seconds for the last disconnects. */
    void close() {
        threads.close();
        if (onDisconnect != null) {
            threads.awaitEnd(CLOSING_NANOS);
        }
    }

    private static <T> void call(String hook, @Nullable Consumer<? super T> listener, T argument) {
        try {
            if (listener != null) {
                ApplicationCode.run(() -> listener.accept(argument));
            }
        } catch (RuntimeException failure) {
            YSession.LOGGER.log(Level.ERROR, "the hook " + hook + " failed for " + argument, failure);
        }
    }

    /** The calls for one editor. They run one at a time: the connect, its messages, and then the disconnect. */
    final class Visit {

        private final SerialQueue calls = SerialQueue.on(threads);

        /* Both are written under the monitor, which is taken only before those of the map, the queue and its pool. */
        private volatile @Nullable YEditor editor;
        private volatile boolean hasEnded;

        @GuardedBy("this")
        private boolean isEndReported;

        /** Reports the connect on the calling thread, unless the visit has ended already. */
        void begin(YEditor arrived) {
            calls.runAndWait(() -> {
                if (enter(arrived)) {
                    call("onConnect", onConnect, arrived);
                }
            });
        }

        private synchronized boolean enter(YEditor arrived) {
            if (!hasEnded) {
                editor = arrived;
                connected.compute(arrived.document(), (same, before) -> {
                    List<YEditor> editors = before == null ? new ArrayList<>(2) : before;
                    editors.add(arrived);
                    return editors;
                });
            }
            return !hasEnded;
        }

        void granted(YGrant grant) {
            YEditor present = editor;
            if (present != null && grant.access() != YAccess.NONE) {
                present.setGrant(grant);
            }
        }

        void tellStateless(String text) {
            YEditor sender = editor;
            if (onStateless != null && sender != null) {
                tell(() -> call("onStateless", onStateless, new YMessage(sender, text)));
            }
        }

        /* Runs the hook for a message on the calling thread, unless the visit has ended. */
        private void tell(Runnable hook) {
            calls.runAndWait(() -> {
                if (!hasEnded) {
                    hook.run();
                }
            });
        }

        /** Reports a message of the application's own kind. Without a hook it is ignored. */
        void tellCustom(long kind, ByteInput in) {
            YEditor sender = editor;
            if (onCustomMessage != null && sender != null) {
                YCustomMessage message = new YCustomMessage(sender, kind, in.rest());
                tell(() -> call("onCustomMessage", onCustomMessage, message));
            }
        }

        /** Reports the disconnect once, on another thread. It never waits, and may be repeated if it has lacked heap. */
        synchronized void end() {
            hasEnded = true;
            YEditor gone = editor;
            if (gone != null && !isEndReported) {
                connected.computeIfPresent(
                        gone.document(), (same, editors) -> editors.remove(gone) && editors.isEmpty() ? null : editors);
                if (onDisconnect != null) {
                    calls.execute(() -> tellDisconnect(gone));
                }
                isEndReported = true;
            }
        }

        /* The hook may have done a part of its work, so it is not called again. */
        private void tellDisconnect(YEditor gone) {
            try {
                call("onDisconnect", onDisconnect, gone);
            } catch (Error error) {
                rooms.survived(error);
            }
        }
    }
}
