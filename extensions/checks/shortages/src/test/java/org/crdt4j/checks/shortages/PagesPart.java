// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Three pages of one document: a writer, a reader and a guest. The server passes on only what it has stored, so a word is acknowledged when
 * the reader has it. A word that the server drops while the writer stays synced is therefore never acknowledged, and fails the run.
 */
final class PagesPart implements Part {

    private final Page writer;
    private final Page reader;
    private final Page guest;
    private final Map<String, CompletableFuture<Void>> unread = new ConcurrentHashMap<>();
    private final Thread timer = new Thread(this::tick, "pages");
    private volatile boolean isClosed;

    PagesPart(int port) {
        writer = new Page(port, "writer");
        reader = new Page(port, "reader");
        guest = new Page(port, EditorsPart.GUEST);
        timer.start();
    }

    private void tick() {
        while (!isClosed) {
            List.of(writer, reader, guest).forEach(Page::tick);
            if (!unread.isEmpty()) {
                Set<String> read = reader.content().elements();
                unread.keySet().stream()
                        .filter(read::contains)
                        .forEach(word -> unread.remove(word).complete(null));
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
        List.of(writer, reader, guest).forEach(Page::disconnect);
    }

    @Override
    public CompletableFuture<?> write(String element) {
        CompletableFuture<Void> read = new CompletableFuture<>();
        unread.put(element, read);
        writer.type(element);
        return read;
    }

    @Override
    public Content content() {
        return reader.content();
    }

    @Override
    public long heard() {
        return content().count();
    }

    @Override
    public String report() {
        return "";
    }

    @Override
    public String figures() {
        return "the writer is " + writer + "; the reader is " + reader + "; the guest is " + guest;
    }

    @Override
    public Object answer(String command) {
        return switch (command) {
            case "reconnect" -> {
                writer.disconnect();
                yield "";
            }
            case "all agree" ->
                Stream.of(writer, guest)
                        .allMatch(page -> page.isSynced() && page.content().equals(content()));
            case "guest is out" -> !guest.isSynced();
            case "words of the guest" -> guest.content().count();
            default -> Part.super.answer(command);
        };
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
