// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.JobsApp.NAILS;
import static org.crdt4j.released.JobsApp.ROOF;
import static org.crdt4j.released.JobsApp.TILES;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.crdt4j.released.JobsApp.Job;
import org.crdt4j.released.JobsApp.Line;
import org.crdt4j.released.JobsApp.Stamp;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.socket.SocketSession;

/** Writes the files of each {@code VERSION-devices.zip} into a directory, for the {@link Recorder}. */
final class DevicesProgram {
    private final JobsApp app;
    private final Spaces server;

    private DevicesProgram(JobsApp app) {
        this.app = app;
        server = app.strictServer();
    }

    public static void main(String[] arguments) {
        try (JobsApp app = new JobsApp(Path.of(arguments[0]))) {
            DevicesProgram program = new DevicesProgram(app);
            program.unsentWork();
            program.unsentWorkInASnapshot();
            program.unacknowledgedWork();
            program.heldBackWork();
            program.discardedHeldBackWork();
            program.refusedWork();
            program.workOfResetAndDeletedSpaces();
            program.confirmedInitialContent();
            program.unsentInitialContent();
            program.revokedWork();
        }
    }

    /** Ann works offline during two starts of the app, while the server changes the same objects. */
    private void unsentWork() {
        share("ann", "unsent");
        try (Spaces ann = app.offline("ann")) {
            Space space = ann.space("unsent");
            space.set("tags").add("urgent");
            space.set("tags").remove("new");
            space.counter("visits").increment(1);
            space.map("phones").put("bob", "222");
            space.map("phones").remove("office");
            space.text("notes").replace(0, 3, "Our");
            AnyRelease.updateOrCreate(
                    space.document("job/1"), Job.class, job -> new Job("New roof", job.price(), List.of(NAILS, TILES)));
        }
        try (Spaces ann = app.offline("ann")) {
            Space space = ann.space("unsent");
            List<Line> lines = List.of(new Line("b", "nails", 250), new Line("c", "glue", 1));
            AnyRelease.updateOrCreate(
                    space.document("job/1"), Job.class, job -> new Job(job.title(), job.price(), lines));
            space.update(all -> {
                all.counter("visits").increment(2);
                all.counterMap("stock").increment("glue", -1);
                all.text("notes").append(" badly");
            });
            ann.space("only-on-device").counter("visits").increment(7);
        }
        atServer("unsent", all -> {
            all.counter("visits").increment(100);
            all.set("tags").add("paid");
            all.text("notes").insert(4, "old ");
        });
    }

    /** Abe writes so much while offline that his device replaces its log by a snapshot. */
    private void unsentWorkInASnapshot() {
        share("abe", "snapshot");
        try (Spaces abe = app.offline("abe")) {
            Space space = abe.space("snapshot");
            space.counter("visits").increment(1);
            space.set("tags").remove("new");
            byte[] draft = Arrays.copyOf(JobsApp.photo(0), 8_000);
            Waiting.until("a snapshot", () -> {
                Waiting.forResult(space.confirm(() -> space.register("draft").assign(draft)));
                return abe.stats().snapshots() > 0;
            });
            space.register("draft").assign("final");
            space.counter("visits").increment(2);
        }
    }

    /** The server stores a change of Amy, but her device does not get the answer. */
    private void unacknowledgedWork() {
        share("amy", "unacknowledged");
        AtomicBoolean dropsAnswers = new AtomicBoolean();
        ClientNetwork network = (token, session) -> app.network().connect(token, dropping(session, dropsAnswers::get));
        try (Spaces amy = app.device("amy", network)) {
            Space space = synced(amy.space("unacknowledged"));
            dropsAnswers.set(true);
            space.update(all -> {
                all.counter("visits").increment(1);
                all.text("notes").append(" again");
            });
            Waiting.untilEqual(11L, server.space("unacknowledged").counter("visits")::value);
        }
        try (Spaces amy = app.offline("amy")) {
            amy.space("unacknowledged").counter("visits").increment(2);
        }
    }

    private static SocketSession dropping(SocketSession session, BooleanSupplier drops) {
        return new SocketSession() {
            @Override
            public void receive(byte[] message) {
                if (!drops.getAsBoolean()) {
                    session.receive(message);
                }
            }

            @Override
            public int maxMessageBytes() {
                return session.maxMessageBytes();
            }

            @Override
            public void closed() {
                session.closed();
            }
        };
    }

    /** Bob has two values that the server cannot take, each in a transaction with a counter, and unsent changes after them. */
    private void heldBackWork() {
        share("bob", "too-large");
        share("bob", "unknown-class");
        try (Spaces bob = app.online("bob")) {
            holdBack(bob.space("too-large"), JobsApp.photo(1));
            holdBack(bob.space("unknown-class"), new Stamp("Bob", 3));
        }
        try (Spaces bob = app.offline("bob")) {
            bob.space("too-large").counter("visits").increment(2);
            bob.space("unknown-class").counter("visits").increment(2);
        }
    }

    /** Bea gives up a held-back value while she is offline, so the value is still in her space. */
    private void discardedHeldBackWork() {
        share("bea", "discarded");
        try (Spaces bea = app.online("bea")) {
            holdBack(bea.space("discarded"), new Stamp("Bea", 1));
        }
        try (Spaces bea = app.offline("bea")) {
            bea.space("discarded").sync().setAside().get(0).discard();
        }
    }

    private static void holdBack(Space space, Object value) {
        synced(space).update(all -> {
            all.map("attachments").put("first", value);
            all.counter("attached").increment(1);
        });
        Waiting.forResult(space.sync().confirm(() -> space.counter("visits").increment(1)));
        Waiting.untilEqual(1, () -> space.sync().setAside().size());
    }

    /** The rule refuses a transaction of Cyd and accepts the next change. One more change is unsent. */
    private void refusedWork() {
        share("cyd", "refused");
        try (Spaces cyd = app.online("cyd")) {
            Space space = synced(cyd.space("refused"));
            space.update(all -> {
                all.document("job/1").update(job -> job.at("price").assign(1L));
                all.counter("discounts").increment(5);
                all.set("tags").add("cheap");
                all.text("notes").append(" a little");
            });
            space.counter("visits").increment(1);
            synced(space);
        }
        try (Spaces cyd = app.offline("cyd")) {
            cyd.space("refused").counter("visits").increment(2);
        }
    }

    /** Cat has work in a space that she has reset, and in one that the server has deleted. */
    private void workOfResetAndDeletedSpaces() {
        share("cat", "reset");
        share("cat", "deleted");
        try (Spaces cat = app.offline("cat")) {
            cat.space("reset").counter("visits").increment(1);
            cat.space("reset").sync().reset();
            cat.space("deleted").counter("visits").increment(2);
        }
        server.space("deleted").delete();
        try (Spaces cat = app.online("cat")) {
            synced(cat.space("reset"));
            Waiting.untilEqual(2, () -> cat.sync().setAside().size());
        }
    }

    /** Dan loses his access while he works offline. */
    private void revokedWork() {
        share("dan", "revoked");
        try (Spaces dan = app.offline("dan")) {
            Space space = dan.space("revoked");
            space.counter("visits").increment(3);
            space.update(all -> {
                all.set("tags").add("urgent");
                all.map("phones").remove("office");
                all.text("notes").append(" badly");
                all.document("job/1").update(job -> job.at("title").assign("New roof"));
            });
        }
        app.revoke("dan");
        try (Spaces dan = app.online("dan")) {
            Waiting.untilEqual(1, () -> dan.sync().setAside().size());
        }
    }

    /** The server has Eve's initial content and her first edit. Her other edits are unsent. */
    private void confirmedInitialContent() {
        try (Spaces eve = app.online("eve")) {
            Space space = eve.space("confirmed");
            space.initialize(JobsApp::defaults);
            space.counter("credit").increment(1);
            synced(space);
        }
        try (Spaces eve = app.offline("eve")) {
            editDefaults(eve.space("confirmed"));
        }
    }

    /** The devices of Fay and Gus have never been online, and Gus has not signed in. */
    private void unsentInitialContent() {
        try (Spaces fay = app.offline("fay");
                Spaces gus = app.beforeSignIn("gus")) {
            for (Space space : List.of(
                    fay.space("never-sent"),
                    fay.space("same-at-server"),
                    fay.space("other-at-server"),
                    gus.space("before-sign-in"))) {
                space.initialize(JobsApp::defaults);
                space.counter("credit").increment(1);
                editDefaults(space);
            }
        }
        server.space("same-at-server").initialize(JobsApp::defaults);
        server.space("before-sign-in").initialize(JobsApp::defaults);
        server.space("other-at-server").initialize(all -> {
            all.<String>list("items").add("tea");
            all.counter("credit").increment(50);
        });
    }

    private static void editDefaults(Space space) {
        space.list("items").remove(0);
        space.<String>list("items").add("eggs");
        space.counter("credit").increment(2);
        space.text("notes").append(" home");
        space.document("plan").update(job -> job.at("title").assign("New roof"));
    }

    /** Fills a space at the server, and lets the device of a user download it. */
    private void share(String user, String space) {
        atServer(space, all -> {
            all.counter("visits").increment(10);
            all.set("tags").addAll(List.of("new", "roof"));
            all.map("phones").put("office", "111");
            all.text("notes").append("The roof leaks");
            all.document("job/1").write(ROOF);
        });
        try (Spaces device = app.online(user)) {
            synced(device.space(space));
        }
    }

    private void atServer(String name, Consumer<Transaction> changes) {
        Space space = server.space(name);
        Waiting.forResult(space.confirm(() -> space.update(changes)));
    }

    private static Space synced(Space space) {
        Waiting.forResult(space.sync().synced());
        return space;
    }
}
