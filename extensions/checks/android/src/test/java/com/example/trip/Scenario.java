// SPDX-License-Identifier: Apache-2.0
package com.example.trip;

import com.example.trip.Model.Address;
import com.example.trip.Model.Item;
import com.example.trip.Model.Notice;
import com.example.trip.Model.Profile;
import com.example.trip.Model.Range;
import com.example.trip.Model.Urgency;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.crdt4j.android.AppSpaces;
import org.crdt4j.android.OkHttpNetwork;
import org.crdt4j.android.OpenSpace;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Store;

/** What an app does: it writes offline, ends, sends its changes in a job, and gets the answer of the server at its next start. */
public final class Scenario {

    public static final String SPACE = "trip";
    public static final int PHOTOS = 4;
    public static final Item MILK = new Item("milk", "whole", 2, Urgency.TODAY);
    public static final Item TEA = new Item("tea", "from the server", 3, Urgency.LATER);

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final AppSpaces app;
    private volatile boolean isSignedIn;

    public Scenario(Supplier<Store> stores, URI server) {
        app = AppSpaces.of(() -> Spaces.builder("phone")
                .codec(Model.codec())
                .store(stores.get())
                .server(OkHttpNetwork.to(server), this::token)
                .open());
    }

    private String token() {
        if (!isSignedIn) {
            throw new IllegalStateException("the user has not signed in");
        }
        return "ann";
    }

    public static Profile profile(long visits, String about) {
        return new Profile("Ann", visits, Set.of("a", "b"), Optional.of(new Address("High Street", "Leeds")), about);
    }

    public static byte[] photo(int number) {
        byte[] bytes = new byte[800_000];
        new Random(number).nextBytes(bytes);
        return bytes;
    }

    public void run() throws Exception {
        try (OpenSpace open = app.open(SPACE)) {
            write(await(open.space()));
        }
        await(app.whenClosed());
        isSignedIn = true;
        await(app.sendAll(PATIENCE));
        try (OpenSpace open = app.open(SPACE)) {
            Space space = await(open.space());
            CompletableFuture<Void> answered = new CompletableFuture<>();
            var unused = space.onChange("answer", change -> answered.complete(null));
            space.register("question").assign("Is all there?");
            await(answered);
            check(space);
        }
        await(app.whenClosed());
        isSignedIn = false;
        try (OpenSpace open = app.open(SPACE)) {
            check(await(open.space()));
        }
        await(app.whenClosed());
    }

    private static void write(Space space) {
        Range range = new Range();
        range.from = "May";
        range.to = "June";
        range.nights = 30;
        space.update(all -> {
            all.<Item>movableList("items").add(MILK);
            all.document("profile").write(profile(1, "Hello"));
            all.<Range>register("range").assign(range);
        });
        space.text("notes").insert(0, "Pack \uD83E\uDDF3");
        space.<String>set("places").add("Leeds");
        space.<String, Urgency>map("urgencies").put("tickets", Urgency.LATER);
        space.counter("starts").increment();
        for (int number = 0; number < PHOTOS; number++) {
            space.<byte[]>register("photo/" + number).assign(photo(number));
        }
    }

    private static void check(Space space) {
        equal(Optional.of("yes"), space.register("answer").value());
        equal(List.of(MILK, TEA), List.copyOf(space.<Item>movableList("items").elements()));
        equal(profile(11, "Hello world"), space.document("profile").read(Profile.class));
        equal(
                "Notice[text=Welcome, author=Optional[Author[name=Bob, age=40]]]",
                space.document("notice").read(Notice.class).toString());
        equal("May", space.<Range>register("range").value().orElseThrow().from);
        equal("Pack \uD83E\uDDF3 today", space.text("notes").toString());
        equal(2L, space.counter("starts").value());
        for (int number = 0; number < 2 * PHOTOS; number++) {
            byte[] stored = space.<byte[]>register("photo/" + number).value().orElseThrow();
            equal(true, Arrays.equals(photo(number), stored));
        }
    }

    private static void equal(Object expected, Object actual) {
        if (!Objects.equals(expected, actual)) {
            throw new AssertionError("expected " + expected + ", but found " + actual);
        }
    }

    private static <T> T await(CompletableFuture<T> future) throws Exception {
        return future.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }
}
