// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.Seats;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.deletion.DeletionRecord;
import org.crdt4j.yjs.deletion.RecordsInStore;
import org.jspecify.annotations.Nullable;

/**
 * A document as a space of its own. The room ends with the replica of the space: after a fence its browsers reconnect, and so send again what
 * was not stored.
 */
final class SpaceBackend implements DocumentBackend {

    /** The name of the document in its space. */
    static final String OBJECT = RecordsInStore.DOCUMENT;

    private final Seats.Seat seat;
    private final ReplicatedYDocument named;
    private final SignalledPresence presence;
    private final Supplier<Subscription> signals;
    private final @Nullable Supplier<FirstContent.Request> askForContent;
    private final Supplier<DeletionRecord> storedRecord;
    private final BooleanSupplier isNameClosed;

    /* This is set within the constructor of the room. */
    private FirstContent.@Nullable Request firstContent;

    /** @param signals begins to pass the signals of other processes to the presence */
    SpaceBackend(
            Seats.Seat seat,
            @Nullable Supplier<FirstContent.Request> askForContent,
            Supplier<DeletionRecord> storedRecord,
            BooleanSupplier isNameClosed,
            SignalledPresence presence,
            Supplier<Subscription> signals) {
        this.storedRecord = storedRecord;
        this.isNameClosed = isNameClosed;
        this.askForContent = askForContent;
        this.seat = seat;
        this.named = ReplicatedYDocument.of(seat.replica(), OBJECT);
        this.presence = presence;
        this.signals = signals;
    }

    @Override
    public ReplicatedYDocument named() {
        return named;
    }

    @Override
    public void begin() {
        if (askForContent != null) {
            firstContent = askForContent.get();
        }
    }

    @Override
    public boolean isLoaded() {
        return seat.isWhole() && !awaitsFirstContent();
    }

    @Override
    public boolean awaitsFirstContent() {
        return firstContent != null && !firstContent.isDone();
    }

    @Override
    public void refresh() {
        seat.refresh();
    }

    @Override
    public void openedAgain() {
        if (firstContent != null) {
            firstContent.openedAgain();
        }
    }

    @Override
    public int deletions() {
        return seat.generation();
    }

    @Override
    public DeletionRecord deletionRecord() {
        return storedRecord.get();
    }

    @Override
    public boolean isNameClosed() {
        return isNameClosed.getAsBoolean();
    }

    @Override
    public int closeCode() {
        if (!seat.isOver()) {
            return 0;
        }
        return seat.isDeleted() ? YSession.DELETED : YSession.RECONNECT;
    }

    @Override
    public boolean hasRoom() {
        return seat.hasRoom();
    }

    @Override
    public void apply(ReplicatedYDocument document, byte[] update, String author) {
        seat.change(author, sign -> document.apply(update, sign));
    }

    @Override
    public CompletableFuture<Void> stored() {
        return seat.confirmation();
    }

    @Override
    public Subscription onPresence(Consumer<Map<Long, ClientState>> listener) {
        presence.setListener(listener);
        Subscription listening = signals.get();
        presence.greet();
        return listening;
    }

    @Override
    public void share(Map<Long, ClientState> news) {
        presence.send(news);
    }

    @Override
    public void askForRenewal() {
        presence.askForRenewal();
    }

    @Override
    public void resume() {
        presence.resume();
        if (firstContent != null) {
            firstContent.resume();
        }
    }

    @Override
    public void close() {
        try {
            presence.finish();
        } finally {
            seat.close();
        }
    }
}
