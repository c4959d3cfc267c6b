// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.released.FirmRecords.Cart;
import org.crdt4j.released.FirmRecords.Job;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SpaceSync;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.SyncStatus;
import org.crdt4j.spaces.sync.Upload;
import org.crdt4j.spaces.sync.UploadRule;
import org.crdt4j.spaces.sync.Verdict;

/** An application that is written as the manual suggests. It runs on the classes of 0.5.0 and of all later versions. */
public final class FirmProgram implements AnyFirm {
    private final Deque<Runnable> closing = new ArrayDeque<>();
    private SwitchedNetwork network;
    private Spaces spaces;
    private Space firm;

    @Override
    public int startOffice(Path file, InstantSource clock, boolean expiresDrafts, boolean takesOver) {
        SpacesBuilder builder =
                Spaces.builder("office").pollEvery(Duration.ofMillis(50)).replicas(replica -> replica.time(clock));
        if (expiresDrafts) {
            builder.timeToLive("draft/", Duration.ofDays(7));
        }
        open(takesOver ? builder.takeOverExpiry("guest/") : builder, file, clock);
        SpaceEndpoint endpoint = SpaceEndpoint.<String>builder(
                        spaces, (token, handshake) -> Optional.of(token), (user, space) -> Access.WRITE)
                .clock(clock)
                .rule(UploadRule.documents("job/", Job.class))
                .rule(UploadRule.documents("cart/", Cart.class))
                .rule((user, upload) -> checkJobs(upload))
                .build();
        closing.push(endpoint::close);
        SocketServer server =
                SocketServer.builder().port(0).endpoint("/spaces", endpoint).start();
        closing.push(server::close);
        return server.port();
    }

    private static Verdict checkJobs(Upload upload) {
        for (String name : upload.names()) {
            if (!name.startsWith("job/") || !upload.after().document(name).exists()) {
                continue;
            }
            Job job = upload.after().document(name).find(Job.class).orElseThrow();
            boolean isDeleted = job.customer() == null; // an edit in JSON beside a deletion leaves such a job
            if (job.priority() < 0 || job.priority() > 5) {
                return Verdict.refuse("the priority is out of range");
            } else if (!isDeleted
                    && job.status()
                            < upload.before().document(name).read(Job.class).status()) {
                return Verdict.refuse("the status only goes forward");
            }
        }
        return Verdict.accept();
    }

    @Override
    public void startDevice(String user, Path file, InstantSource clock) {
        network = new SwitchedNetwork(clock);
        open(Spaces.builder(user).server(network, () -> user), file, clock);
    }

    private void open(SpacesBuilder builder, Path file, InstantSource clock) {
        spaces = builder.store(JdbcStore.file(file))
                .timeToLive("cart/", Duration.ofDays(CART_DAYS))
                .replicas(replica -> replica.ticker(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis())))
                .open();
        closing.push(spaces::close);
        firm = spaces.space("firm");
    }

    @Override
    public List<String> sync(int port) {
        SpaceSync sync = firm.sync();
        network.switchOn(port);
        CompletableFuture<Void> synced = sync.synced();
        Waiting.until("an answer of the office", () -> {
            if (!network.hasDialed()) {
                spaces.reconnect();
            }
            return synced.isDone() || sync.report().hasReason(SyncReason.Kind.RULE);
        });
        List<String> problems = new ArrayList<>();
        problems.addAll(
                synced.handle((done, failure) -> failure == null ? List.<String>of() : List.of(failure.toString()))
                        .getNow(List.of(sync.status().reason())));
        sync.setAside().forEach(work -> problems.add(work.reason().message()));
        network.switchOff();
        if (problems.isEmpty()) {
            Waiting.untilEqual(SyncStatus.State.OFFLINE, () -> sync.status().state());
        }
        return problems;
    }

    private void store(String name, Consumer<ReplicatedDocument> change) {
        Waiting.forResult(firm.confirm(() -> change.accept(firm.document(name))));
    }

    @Override
    public void create(String name, Map<String, Object> fields) {
        store(name, document -> document.write(FirmRecords.recordOf(FirmRecords.classOf(name), fields)));
    }

    @Override
    public void update(String name, Map<String, Object> changes) {
        update(name, FirmRecords.classOf(name), changes);
    }

    private <R extends Record> void update(String name, Class<R> type, Map<String, Object> changes) {
        store(
                name,
                document ->
                        AnyRelease.updateOrCreate(document, type, it -> type.cast(FirmRecords.changed(it, changes))));
    }

    @Override
    @SuppressWarnings("unchecked") // an object of JSON has strings as keys
    public void updateAsJson(String name, Map<String, Object> changes) {
        Map<String, Object> before = firm.document(name).toMap();
        Map<String, Object> after = new TreeMap<>(before);
        if (FirmRecords.classOf(name) == Job.class) {
            after.putAll(FirmRecords.changed(before, changes));
        } else {
            after.put("items", FirmRecords.changed((Map<String, Object>) before.get("items"), changes));
        }
        store(name, document -> document.write(before, after));
    }

    @Override
    public Runnable fillForm(String name, Map<String, Object> changes) {
        Record before = firm.document(name).read(FirmRecords.classOf(name));
        return () -> store(name, document -> document.write(before, FirmRecords.changed(before, changes)));
    }

    @Override
    public void delete(String name) {
        store(name, ReplicatedDocument::delete);
    }

    @Override
    public void serveGuest(String space) {
        Space guest = spaces.space(space);
        Waiting.forResult(guest.confirm(() -> guest.document("cart/1").write(new Cart(null, Map.of("tea", 1)))));
    }

    @Override
    public Set<String> listed() {
        return new TreeSet<>(firm.names("", "", 1_000));
    }

    @Override
    public boolean exists(String name) {
        return firm.document(name).exists();
    }

    @Override
    public Map<String, Object> find(String name) {
        return firm.document(name)
                .find(FirmRecords.classOf(name))
                .map(FirmRecords::fieldsOf)
                .orElse(null);
    }

    @Override
    public void close() {
        while (!closing.isEmpty()) {
            closing.pop().run();
        }
    }
}
